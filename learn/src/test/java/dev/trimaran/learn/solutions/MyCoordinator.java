package dev.trimaran.learn.solutions;

import dev.trimaran.learn.quorum.Coordinator;
import dev.trimaran.learn.quorum.Replicas;
import dev.trimaran.learn.quorum.Versioned;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** N = 3, W = 2, R = 2. */
public final class MyCoordinator implements Coordinator {

  private record Place(String node, String key) {}

  private final Replicas replicas;
  private final Map<Place, Versioned> hints = new LinkedHashMap<>();

  public MyCoordinator(Replicas replicas) {
    this.replicas = replicas;
  }

  private static Versioned newer(Versioned one, Versioned other) {
    return one.isNewerThan(other) ? one : other;
  }

  @Override
  public boolean put(String key, Versioned value) {
    int confirmed = 0;
    for (String node : replicas.of(key)) {
      if (replicas.write(node, key, value)) {
        confirmed++;
      } else {
        hints.merge(new Place(node, key), value, MyCoordinator::newer);
      }
    }
    return confirmed >= 2;
  }

  @Override
  public Optional<Versioned> get(String key) {
    Map<String, Versioned> answers = new LinkedHashMap<>();
    for (String node : replicas.of(key)) {
      replicas.read(node, key).ifPresent(value -> answers.put(node, value));
    }
    if (answers.size() < 2) {
      return Optional.empty();
    }
    Versioned newest = answers.values().stream().reduce(Versioned.NONE, MyCoordinator::newer);
    answers.forEach((node, value) -> {
      if (newest.isNewerThan(value)) {
        replicas.write(node, key, newest);
      }
    });
    return Optional.of(newest);
  }

  @Override
  public void handOff() {
    hints
        .entrySet()
        .removeIf(
            hint -> replicas.write(hint.getKey().node(), hint.getKey().key(), hint.getValue()));
  }
}
