package dev.trimaran.cli.migration.redis;

import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.util.List;

/** The server that receives the data: a Trimaran cache or, on the way back, Redis or Valkey. */
final class TargetCache {

  private final Server server;
  private final boolean isValkey;
  private final long evictedAtStart;

  TargetCache(Server server) {
    this.server = server;
    if ("1".equals(server.info("cluster").get("cluster_enabled"))) {
      throw new CliError(
          ExitCode.USAGE,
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
      throw new CliError(
          ExitCode.FAILED,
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

  /** Fails if the connected node has evicted keys. The comparison finds those of other nodes. */
  void checkEvictions() {
    if (evictedKeys() > evictedAtStart) {
      throw new CliError(
          ExitCode.FAILED,
          "TARGET_FULL",
          "the target has reached its memory limit and is evicting keys",
          "raise its memory limit (--cache-max-memory) or its heap, then run the import again");
    }
  }

  private long evictedKeys() {
    return Long.parseLong(server.info("stats").getOrDefault("evicted_keys", "0"));
  }
}
