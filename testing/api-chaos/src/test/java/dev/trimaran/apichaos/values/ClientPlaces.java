package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ReadTable.Notation;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.failure.TrimaranException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes a value through maps and caches. Each version has its own client, as in a deployment. */
record ClientPlaces(Trimaran writer, Trimaran reader) {
  private static final String KEY = "key";

  private static Outcome attempt(Runnable write, Supplier<Optional<Object>> read) {
    return Trial.attempt(
        TrimaranException.Rejected.class,
        write,
        () -> read.get().<Outcome>map(Outcome.Read::new).orElseGet(Outcome.Missed::new));
  }

  Outcome mapValue(Trial trial) {
    String name = "values" + trial.name();
    return attempt(
        () -> writer.map(name, String.class, trial.writerClass()).put(KEY, trial.value),
        () -> reader.map(name, String.class, trial.readerClass()).get(KEY));
  }

  /**
   * Looks for the key that the stored one has become. If there is none, the map must fail for any
   * key, or at least when it lists the one key that is unreadable.
   */
  Outcome mapKey(Trial trial) {
    String name = "keys" + trial.name();
    ReadTable.Result expected = trial.expected(Notation.JSON);
    Object key = trial.objectOf(expected);
    return attempt(
        () -> writer.map(name, trial.writerClass(), String.class).put(trial.value, "value"),
        () -> {
          var map = reader.map(name, trial.readerClass(), String.class);
          if (key != null) {
            return map.get(key).map(_ -> key);
          }
          // No lookup can ask for a key with an unknown constant, so none can miss it.
          return expected.rules().last().affectsAllValues()
                  && !expected.rules().contains(Rule.UNKNOWN_NAME)
              ? map.get(trial.other).map(_ -> trial.other)
              : List.copyOf(map.asMap().keySet()).stream().findFirst();
        });
  }

  /** Returns whether a key would have to be stored under other bytes than before. */
  static boolean changesBytes(Trial trial, Object key) {
    try {
      return !Arrays.equals(
          Codec.of(trial.writerClass()).encode(trial.value),
          Codec.of(trial.readerClass()).encode(key));
    } catch (TrimaranException.Rejected e) {
      return false; // Every generated key must be storable, so this is no excuse for an error.
    }
  }

  Outcome cacheGet(Trial trial) {
    return attempt(
        () -> cache(trial),
        () -> reader.cache("cache", String.class, trial.readerClass()).get(trial.name()));
  }

  Outcome cacheLoad(Trial trial) {
    return attempt(
        () -> cache(trial),
        () -> {
          var cache = reader.cache("cache", String.class, trial.readerClass());
          boolean[] hasLoaded = {false};
          Object value =
              cache.getOrLoad(
                  trial.name(),
                  _ -> {
                    hasLoaded[0] = true;
                    return trial.other;
                  });
          return hasLoaded[0] ? Optional.empty() : Optional.of(value);
        });
  }

  private void cache(Trial trial) {
    writer.cache("cache", String.class, trial.writerClass()).put(trial.name(), trial.value);
  }
}
