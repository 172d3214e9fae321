package dev.trimaran.cache.core.commands.keys;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.Locale;

/**
 * {@code MEMORY STATS} and {@code MEMORY DOCTOR}, which report the total memory usage with Redis's
 * field names.
 */
final class MemoryReport {

  private static final long SMALL_BYTES = 5L << 20;
  private static final double FULL_RATIO = 0.9;

  private static final String[] ZERO_FIELDS = {
    "startup.allocated",
    "replication.backlog",
    "clients.slaves",
    "clients.normal",
    "cluster.links",
    "aof.buffer",
    "lua.caches",
    "functions.caches"
  };

  private MemoryReport() {}

  static void stats(Call call) {
    long used = call.databases().usedBytes();
    long keys = 0;
    for (int i = 0; i < call.databases().count(); i++) {
      keys += call.databases().database(i).size();
    }
    long peak = call.databases().peakBytes();
    long overhead = call.databases().overheadBytes();
    Reply reply = call.reply();
    reply.map(27);
    writeField(reply, "peak.allocated", peak);
    writeField(reply, "total.allocated", used);
    for (String name : ZERO_FIELDS) {
      writeField(reply, name, 0);
    }
    writeField(reply, "overhead.total", overhead);
    writeField(reply, "keys.count", keys);
    writeField(reply, "keys.bytes-per-key", keys == 0 ? 0 : used / keys);
    writeField(reply, "dataset.bytes", used - overhead);
    ratio(reply, "dataset.percentage", used == 0 ? 0 : 100.0 * (used - overhead) / used);
    ratio(reply, "peak.percentage", peak == 0 ? 0 : 100.0 * used / peak);
    writeField(reply, "allocator.allocated", used);
    writeField(reply, "allocator.active", used);
    writeField(reply, "allocator.resident", used);
    for (String name : new String[] {"allocator-fragmentation", "allocator-rss", "rss-overhead"}) {
      ratio(reply, name + ".ratio", 1);
      writeField(reply, name + ".bytes", 0);
    }
    ratio(reply, "fragmentation", 1);
    writeField(reply, "fragmentation.bytes", 0);
  }

  private static void writeField(Reply reply, String name, long value) {
    reply.bulk(name);
    reply.integer(value);
  }

  private static void ratio(Reply reply, String name, double value) {
    reply.bulk(name);
    reply.number(value);
  }

  static void doctor(Call call) {
    long used = call.databases().usedBytes();
    long max = call.databases().maxBytes();
    String finding;
    if (max > 0 && used > max * FULL_RATIO) {
      finding =
          String.format(
                  Locale.ROOT,
                  "The entries use %d of %d bytes. Writes that need more memory evict other keys or"
                      + " are",
                  used,
                  max)
              + " rejected. Raise maxmemory, or check evicted_keys in INFO stats.\n";
    } else if (used < SMALL_BYTES) {
      finding = "The cache is nearly empty, so there is nothing to analyze.\n";
    } else {
      finding = "No memory problems were found.\n";
    }
    call.reply().verbatim(finding);
  }
}
