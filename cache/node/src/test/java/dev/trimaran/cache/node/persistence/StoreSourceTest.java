package dev.trimaran.cache.node.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.script.Libraries;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StoreListener;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the commands that represent a string in a snapshot. */
final class StoreSourceTest {

  private static final StoreListener NOBODY =
      new StoreListener() {
        @Override
        public void expired(Keyspace keys, byte[] key, int offset, int length, long lateMs) {}

        @Override
        public void evicted(Keyspace keys, byte[] key, int offset, int length) {}
      };

  /** Collects each request as a list of arguments. */
  private static final class Words implements EntryRequests.Sink {
    final List<List<String>> requests = new ArrayList<>();

    @Override
    public void begin(int database, int arguments) {
      requests.add(new ArrayList<>());
    }

    @Override
    public void argument(byte[] bytes, int offset, int length) {
      requests.getLast().add(new String(bytes, offset, length, UTF_8));
    }
  }

  @Test
  void aSoftExpiryTimeIsSavedAsASeparateCommand() {
    long[] version = {0};
    Store store =
        new Store(StoreConfig.defaults(), NOBODY, () -> ++version[0], new SeededRandomness(1));
    Keyspace keys = store.database(0);
    byte[] text = "kv".getBytes(UTF_8);
    long place = keys.set(text, 0, 1, new StringValue().of(text, 1, 1), 5000);
    long soft = keys.softTtls().set(place, 3000);
    StoreSource source =
        new StoreSource(store, new Libraries(Interpreter.NONE), () -> version[0], () -> 0);
    Words words = new Words();
    source.describe(keys, soft, words);
    assertThat(words.requests)
        .containsExactly(
            List.of("SET", "k", "v", "PXAT", "5000"), List.of("SOFTEXPIREAT", "k", "3000"));
  }
}
