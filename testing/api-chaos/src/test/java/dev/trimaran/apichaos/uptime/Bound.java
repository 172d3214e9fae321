package dev.trimaran.apichaos.uptime;

import java.util.List;

/**
 * Something that may grow for the whole test, because it has a limit of its own.
 *
 * @param subject a pattern for the classes of a structure in the heap, or for directories
 * @param maxMib the size above which the test fails
 */
record Bound(String subject, int maxMib, String reason) {
  static final List<Bound> HEAP =
      List.of(
          heap(
              "raft.(core.log.EntryRing|node.driver.LogSizes)",
              256,
              "Raft entries, until a snapshot"),
          heap("raft.node.wal.KeptLog", 8, "the index of the event log's segments"),
          heap("raft.node.wal.Segments.Hint", 1, "the index of each log's open segment"),
          heap("cache.cluster.replication.ReplicaSaves.Progress", 1, "one state for each replica"),
          heap("events.core.append.Deduplication", 5, "the IDs of the last 100,000 events"),
          heap(
              "raft.node.trace.(FlightRecorder|Trace.TermStart)",
              17,
              "the trace, within --trace-bytes"),
          heap("raft.typed.KnownIds", 96, "the command IDs of three typed nodes"),
          heap("cache.core.commands.tracking.Tracking", 8, "tracking-table-max-keys"),
          heap("cache.core.commands.server.Slowlog", 1, "the slow log's 128 entries"),
          heap("cache.core.server.ServerFigures", 1, "the buckets of the latency histogram"),
          heap("events.node.storage.NewEventsSignal", 1, "4,097 slots for waiting readers"),
          heap("events.core.table.ChangedRows", 16, "rows, until they are written to a run"),
          heap("events.core.index.OpenSegment", 16, "the index of up to 65,536 events"),
          heap("events.node.memory.LruCache", 64, "the event store's caches of blocks"),
          heap("events.node.storage.RecentCommands", 65, "the latest events"),
          heap("server.dashboard.LoadHistory", 8, "the dashboard's last 600 seconds"),
          heap("events.toolkit.process.InstanceCache", 32, "a worker's cache of processes"),
          heap("client.cache.Region", 8, "a client's 1,000 cache names"),
          heap("client.map.KeyClasses", 8, "a client's 10,000 map names"),
          heap("testsupport.(Census|LiveObjects)", 128, "the test's own counts"),
          new Bound("java.lang.invoke..*", 32, "code that the JVM has linked"),
          new Bound("tools.jackson.core.util.BufferRecycler", 8, "Jackson's pooled buffers"),
          new Bound("sun.security.util.MemoryCache.*", 32, "the JDK's cache of TLS sessions"),
          new Bound(
              "io.netty.(buffer.Pool(Arena|Chunk|Subpage|ThreadCache)|util.Recycler).*",
              64,
              "Netty's pools"));

  static final List<Bound> DISK =
      List.of(
          new Bound("(.*/)?wal", 260, "four segments, after a snapshot or a scavenge"),
          new Bound("(.*/)?snapshot", 64, "snapshots of the live data and the structures above"),
          new Bound("(.*/)?cache", 64, "a snapshot, and the log since then"),
          new Bound("(.*/)?events/(index|table)", 64, "the events that were ever appended"));

  private static Bound heap(String name, int maxMib, String reason) {
    return new Bound("dev.trimaran." + name, maxMib, reason);
  }

  boolean isExceededBy(long bytes) {
    return bytes > (long) maxMib << 20;
  }
}
