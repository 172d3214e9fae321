package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds out which node wrote a log, without recovering the log. */
public final class LogOwner {

  private LogOwner() {}

  /** Returns the identity in the first intact segment header, if there is such a header. */
  public static Optional<StorageIdentity> read(Disk disk) throws IOException {
    for (String name : disk.list(Layout.DIRECTORY)) {
      if (name.endsWith(".wal")) {
        DiskFile file = disk.open(Layout.DIRECTORY + "/" + name, Disk.IoQueue.LOG);
        try {
          ByteBuffer sector = new SegmentReader(file, Layout.SEGMENT_HEADER_BYTES).sector();
          if (SegmentHeader.kind(sector) == SegmentHeader.Kind.VALID) {
            return Optional.of(SegmentHeader.decode(sector).identity());
          }
        } finally {
          file.close();
        }
      }
    }
    return Optional.empty();
  }
}
