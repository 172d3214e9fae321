package dev.trimaran.operations.importer.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.operations.importer.job.OwnedData;
import dev.trimaran.operations.importer.job.SourceGuard;
import java.util.List;

/** Applies the checks that protect the target's data, over one set of connections. */
record Guards(
    SourceGuard source, RedisHistory history, OwnedData owned, OtherWriters otherWriters) {

  /** Takes the place of the database in the hash of a function library. */
  private static final int LIBRARY = -1;

  /** Returns the same guards for new connections to the source. */
  Guards with(RedisHistory reconnected) {
    return new Guards(source, reconnected, owned, otherWriters);
  }

  void checkSource() {
    source.check(history);
  }

  /** Records keys that the target lacks, before the import creates them. */
  void claimKeys(int database, List<byte[]> keys) {
    owned.add(keys.stream().map(key -> OwnedData.hash(database, key)).toList());
  }

  /** Fails unless existing keys may be changed according to what has been read from the source. */
  void requireKeys(int database, List<byte[]> keys) {
    if (!keys.isEmpty()) {
      checkSource();
      keys.forEach(
          key -> owned.require(OwnedData.hash(database, key), () -> Entry.name(database, key)));
    }
  }

  void claimLibrary(String name) {
    owned.add(List.of(libraryHash(name)));
  }

  void requireLibrary(String name) {
    checkSource();
    owned.require(libraryHash(name), () -> FunctionLibraries.describe(name));
  }

  private static long libraryHash(String name) {
    return OwnedData.hash(LIBRARY, name.getBytes(UTF_8));
  }

  static OwnedData.Inventory inventory(Server target) {
    return items -> {
      FunctionLibraries.of(target).keySet().forEach(name -> items.accept(libraryHash(name)));
      for (int database : target.keyCounts().keySet()) {
        target.scan(
            database, keys -> keys.forEach(key -> items.accept(OwnedData.hash(database, key))));
      }
    };
  }
}
