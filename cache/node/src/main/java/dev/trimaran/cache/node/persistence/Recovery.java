package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.persistence.FrameReader.Frame;
import dev.trimaran.cache.node.persistence.Layout.FileHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the cache at startup by reading the latest snapshot and the logs that follow it. A torn
 * write at the end of the last log is tolerated, but a corrupt file is rejected. All methods block
 * while they read.
 *
 * <p>Each file has a sequence number called its <em>generation</em>, and consists of checksummed
 * blocks called <em>frames</em>. A complete file is <em>sealed</em>: it ends with a special final
 * frame. See {@link Layout} for the format.
 */
final class Recovery {

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
  private static final long MIN_ANNOUNCED_BYTES = 8 << 20;

  /**
   * The result of recovery.
   *
   * @param generation the highest generation that was read, or 0 if there was none
   * @param highest the highest generation in any file name; the next generation must be higher
   * @param logs the logs that were read, in order
   * @param snapshot the generation of the snapshot, or 0 if there is none
   * @param snapshotBytes the size of the snapshot
   * @param requests the number of requests replayed from logs
   * @param obsolete the files that are no longer needed
   * @param isTorn whether unreadable bytes follow the last intact frame of the last log
   */
  record Recovered(
      long generation,
      long highest,
      List<Log> logs,
      long snapshot,
      long snapshotBytes,
      long requests,
      List<String> obsolete,
      boolean isTorn) {

    /** Returns the last log, or null if there is none. */
    @Nullable Log log() {
      return logs.isEmpty() ? null : logs.getLast();
    }

    /** Returns the total size of all logs, each up to its last intact frame. */
    long logBytes() {
      return logs.stream().mapToLong(Log::end).sum();
    }
  }

  /**
   * A log file that was read. Invariant: 0 <= synced <= end.
   *
   * @param synced the number of bytes known to be durable when the last frame was written
   * @param end the end offset of the last intact frame
   * @param sealed whether the log is sealed, so that further requests need a new log
   */
  record Log(long generation, long synced, long end, boolean sealed) {}

  private record Snapshot(long generation, long bytes) {}

  private final Disk disk;
  private final Replayer target;
  private final BooleanSupplier wantsMore;
  private final Arguments scratch = new Arguments();
  private final TreeMap<Long, String> logs = new TreeMap<>();
  private final TreeMap<Long, String> snapshots = new TreeMap<>();
  private final List<String> obsolete = new ArrayList<>();
  private long requests;
  private long highest;
  private boolean isTorn;

  private Recovery(Disk disk, Replayer target, BooleanSupplier wantsMore) {
    this.wantsMore = wantsMore;
    this.disk = disk;
    this.target = target;
  }

  /**
   * Replays the stored files.
   *
   * @throws DamagedFileException if acknowledged changes are unreadable
   * @throws IOException if the disk fails or a file has an unsupported format
   */
  static Recovered read(Disk disk, Replayer target) throws IOException {
    return new Recovery(disk, target, () -> true).read();
  }

  private Recovered read() throws IOException {
    listFiles();
    Snapshot snapshot = null;
    if (!snapshots.isEmpty()) {
      snapshot = snapshot(Layout.snapshot(snapshots.lastKey()));
      if (snapshot.generation() != snapshots.lastKey()) {
        throw new DamagedFileException(
            disk,
            Layout.snapshot(snapshots.lastKey()),
            0,
            "its header names a different generation");
      }
      obsolete.addAll(snapshots.headMap(snapshot.generation()).values());
      obsolete.addAll(logs.headMap(snapshot.generation()).values());
    }
    long from = snapshot == null ? 0 : snapshot.generation();
    List<Log> read = logs(from);
    return new Recovered(
        read.isEmpty() ? from : read.getLast().generation(),
        highest,
        read,
        from,
        snapshot == null ? 0 : snapshot.bytes(),
        requests,
        List.copyOf(obsolete),
        isTorn);
  }

  private void listFiles() throws IOException {
    for (String name : disk.list("")) {
      long generation = Layout.generation(name);
      if (generation == Long.MAX_VALUE) {
        continue;
      }
      highest = Math.max(highest, generation);
      if (name.endsWith(".log")) {
        logs.put(generation, name);
      } else if (name.endsWith(".snapshot")) {
        snapshots.put(generation, name);
      } else {
        obsolete.add(name);
      }
    }
  }

  /** Logs that an activity starts, if the files are so large that it takes long. */
  static void announce(Disk disk, String activity) throws IOException {
    long bytes = 0;
    for (String name : disk.list("")) {
      if (Layout.generation(name) != Long.MAX_VALUE && !name.endsWith(".tmp")) {
        DiskFile file = disk.open(name, Disk.IoQueue.BULK);
        try {
          bytes += file.size();
        } finally {
          file.close();
        }
      }
    }
    if (bytes >= MIN_ANNOUNCED_BYTES) {
      LOG.info("{} {} MiB of the cache's snapshots and logs", activity, bytes >> 20);
    }
  }

  /** Replays a snapshot from a file with an arbitrary name. */
  static void readCopy(Disk disk, String name, Replayer target) throws IOException {
    readCopyWhile(disk, name, target, () -> true);
  }

  /** Like {@link #readCopy}, but stops after the first frame for which the condition fails. */
  static void readCopyWhile(Disk disk, String name, Replayer target, BooleanSupplier wantsMore)
      throws IOException {
    new Recovery(disk, target, wantsMore).snapshot(name);
  }

  private Snapshot snapshot(String name) throws IOException {
    DiskFile file = disk.open(name, Disk.IoQueue.BULK);
    try {
      FrameReader reader = new FrameReader(file);
      FileHeader header = reader.header();
      if (header == null || header.kind() != Layout.SNAPSHOT) {
        throw new DamagedFileException(disk, name, 0, "its header is unreadable");
      }
      checkVersion(name, header);
      long before = requests;
      Log read = frames(name, header.generation(), reader);
      if (!read.sealed() && wantsMore.getAsBoolean()) {
        throw new DamagedFileException(disk, name, read.end(), "a frame is unreadable");
      }
      requests = before;
      return new Snapshot(header.generation(), read.end());
    } finally {
      file.close();
    }
  }

  /** Replays the logs, starting at the given generation. */
  private List<Log> logs(long from) throws IOException {
    List<Log> read = new ArrayList<>();
    Log last = null;
    for (long generation : List.copyOf(logs.tailMap(from).keySet())) {
      String name = Layout.log(generation);
      DiskFile file = disk.open(name, Disk.IoQueue.LOG);
      try {
        FrameReader reader = new FrameReader(file);
        FileHeader header = reader.header();
        if (header == null && reader.laterDurableFrame(0) < 0) {
          // The header never reached the disk, so nothing in this log was acknowledged.
          obsolete.add(name);
          continue;
        }
        if (header == null) {
          throw new DamagedFileException(disk, name, 0, "its header is unreadable");
        }
        checkVersion(name, header);
        if (!continues(header, from, last)) {
          obsolete.add(name);
          continue;
        }
        if (last != null && !last.sealed()) {
          throw new DamagedFileException(
              disk,
              Layout.log(last.generation()),
              last.end(),
              "a frame is unreadable, and a later log exists");
        }
        last = frames(name, generation, reader);
        read.add(last);
        if (!last.sealed()) {
          checkTail(name, last.end(), reader);
          isTorn = file.size() > last.end();
        }
      } finally {
        file.close();
      }
    }
    return read;
  }

  /** Returns whether a log continues the data read so far and should be replayed. */
  private boolean continues(FileHeader header, long from, @Nullable Log last) throws IOException {
    long generation = header.generation();
    if (last == null && generation == from) {
      return true;
    }
    if (header.continued() == Layout.WITH_SNAPSHOT) {
      // This log was started together with a snapshot that was never completed. Without that
      // snapshot, the log cannot be replayed.
      return false;
    }
    long expected =
        last != null
            ? last.generation()
            : from == 0 ? Layout.FROM_NOTHING : Layout.afterSnapshot(from);
    boolean follows = header.continued() == expected;
    if (!follows) {
      throw new DamagedFileException(
          disk, Layout.log(generation), 0, "the preceding log is missing");
    }
    return true;
  }

  private void checkVersion(String name, FileHeader header) throws IOException {
    if (header.version() != Layout.VERSION) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%s has format version %d, but this release reads version %d; start the release that"
                  + " wrote it",
              disk.describe(name),
              header.version(),
              Layout.VERSION));
    }
  }

  private Log frames(String name, long generation, FrameReader reader) throws IOException {
    long position = Layout.FILE_HEADER_BYTES;
    long synced = 0;
    while (true) {
      Frame frame = wantsMore.getAsBoolean() ? reader.frame(position) : null;
      if (frame == null) {
        return new Log(generation, synced, position, false);
      }
      // Every frame's synced value includes at least the file header, even if the header's sync
      // later failed. Trust the value only if it extends beyond the header.
      synced = frame.synced() > Layout.FILE_HEADER_BYTES ? frame.synced() : 0;
      if (frame.kind() == Layout.SEAL) {
        return new Log(generation, synced, frame.end(), true);
      }
      Replayer counting =
          (time, database, request) -> {
            requests++;
            target.replay(time, database, request);
          };
      if (!FrameReader.replay(frame, scratch, counting)) {
        throw new DamagedFileException(disk, name, position, "its requests are malformed");
      }
      position = frame.end();
    }
  }

  private void checkTail(String name, long end, FrameReader reader) throws IOException {
    long laterOffset = reader.laterDurableFrame(end);
    if (laterOffset >= 0) {
      throw new DamagedFileException(
          disk,
          name,
          end,
          "a frame is unreadable, although the frame at offset "
              + laterOffset
              + " shows that it had been synced");
    }
  }
}
