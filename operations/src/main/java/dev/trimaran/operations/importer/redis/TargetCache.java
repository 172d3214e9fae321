package dev.trimaran.operations.importer.redis;

import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.cache.core.commands.spec.RequestBuilder;
import dev.trimaran.cache.core.commands.stream.StreamPayload;
import dev.trimaran.cache.core.commands.stream.StreamSlices;
import dev.trimaran.cache.core.commands.stream.StreamValue;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.InfoFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The server that receives the data: a Trimaran cache or, on the way back, Redis or Valkey. */
final class TargetCache {

  private static final Set<Integer> STREAM_TYPES =
      Set.of(
          RdbType.STREAM,
          RdbType.STREAM_WITH_COUNTS,
          RdbType.STREAM_WITH_ACTIVE_TIMES,
          RdbType.STREAM_WITH_PRODUCERS,
          RdbType.STREAM_WITH_RELEASED);

  private final Server server;
  private final boolean isValkey;
  private final long evictedAtStart;

  TargetCache(Server server) {
    this.server = server;
    if (server.isClusterNode()) {
      throw TrimaranException.invalid(
          "CLUSTER_PORT",
          "the target's port serves Redis Cluster clients, and accepts only the keys of one node",
          "pass the cache's regular port, normally 6379, as the endpoint");
    }
    isValkey = server.info("server").containsKey("valkey_version");
    evictedAtStart = evictedKeys();
  }

  Server server() {
    return server;
  }

  void select(int database) {
    if (!server.select(database)) {
      throw TrimaranException.failed(
          "TOO_FEW_DATABASES",
          "the source has keys in database " + database + ", which the target does not have",
          "start the target with --cache-databases " + (database + 1) + " or more");
    }
  }

  /** Makes the keys of the selected database equal to the entries, which have the same order. */
  void write(int database, List<byte[]> keys, List<Entry> entries) {
    for (int i = 0; i < keys.size(); i++) {
      byte[] payload = entries.get(i).payload();
      if (payload == null) {
        server.send("UNLINK", (Object) keys.get(i));
      } else {
        long expiryTimeMs = Math.max(0, entries.get(i).expiryTimeMs());
        byte[] converted = isValkey ? Payloads.forValkey(payload) : payload;
        server.send("RESTORE", keys.get(i), expiryTimeMs, converted, "REPLACE", "ABSTTL");
      }
    }
    for (byte[] key : keys) {
      if (server.replyOrRejection() instanceof Server.Rejection rejection) {
        throw server.error(Entry.name(database, key), rejection);
      }
    }
  }

  /**
   * Writes a large stream in pieces, and returns false if only {@code RESTORE} can write the entry.
   * The commands of Redis cannot set the times of a stream's consumers.
   */
  boolean writeStream(byte[] key, Entry entry, OtherWriters otherWriters) {
    byte[] payload = entry.payload();
    if (payload == null
        || !STREAM_TYPES.contains((int) payload[0])
        || !InfoFields.isTrimaran(server.info("server"))) {
      return false;
    }
    RdbInput in = new RdbInput(payload, 0, payload.length);
    StreamValue stream = StreamPayload.read(in.type(), in);
    if (!StreamSlices.supports(stream)) {
      return false;
    }
    otherWriters.beginPieces();
    server.call("UNLINK", (Object) key);
    StreamSlices slices = new StreamSlices(stream);
    for (boolean hasMore = true; hasMore; ) {
      List<String> sent = new ArrayList<>();
      hasMore =
          slices.write(
              new RequestBuilder(
                  new View().of(key),
                  words -> {
                    sent.add(Server.text(words.getFirst().copy()));
                    server.send(sent.getLast(), words.stream().skip(1).map(View::copy).toArray());
                  }));
      sent.forEach(server::reply);
    }
    if (entry.expiryTimeMs() != Entry.NO_EXPIRY) {
      server.call("PEXPIREAT", key, entry.expiryTimeMs());
    }
    otherWriters.check();
    return true;
  }

  /** Fails if the connected node has evicted keys. The comparison finds those of other nodes. */
  void checkEvictions() {
    if (evictedKeys() > evictedAtStart) {
      throw TrimaranException.failed(
          "TARGET_FULL",
          "the target has reached its memory limit and is evicting keys",
          Server.RAISE_MEMORY);
    }
  }

  private long evictedKeys() {
    return Long.parseLong(server.info("stats").getOrDefault("evicted_keys", "0"));
  }
}
