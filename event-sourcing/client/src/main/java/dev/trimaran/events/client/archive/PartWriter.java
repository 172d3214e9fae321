package dev.trimaran.events.client.archive;

import dev.trimaran.base.file.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Writes a part, which is one file of a backup. The file has a temporary name until it is complete
 * and durable.
 */
final class PartWriter implements AutoCloseable {

  static final String TEMPORARY = "writing.tmp";

  private static final int BUFFER_BYTES = 1 << 18;

  private final Path directory;
  private final PartHeader header;
  private final FileChannel channel;
  private final CRC32C crc = new CRC32C();
  private final DataOutputStream out;
  private long bytes;

  PartWriter(Path directory, PartHeader header) throws IOException {
    this.directory = directory;
    this.header = header;
    this.channel = DurableFiles.create(directory.resolve(TEMPORARY));
    this.out =
        new DataOutputStream(
            new CheckedOutputStream(
                new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES), crc));
    header.write(out);
    checksum();
  }

  /** Writes the checksum of everything written so far. The next checksum also covers this value. */
  private int checksum() throws IOException {
    int value = (int) crc.getValue();
    out.writeInt(value);
    return value;
  }

  void entry(ArchivedEntry entry) throws IOException {
    out.writeInt(entry.data().length);
    out.writeInt(entry.kind());
    out.writeLong(entry.index());
    out.writeLong(entry.term());
    out.write(entry.data());
    int _ = checksum();
    bytes += entry.data().length;
  }

  /** Returns the number of entry data bytes written so far. */
  long bytes() {
    return bytes;
  }

  /** Completes the part, and renames it once it is durable. */
  BackupPart seal(PartFooter footer) throws IOException {
    footer.write(out);
    int checksum = checksum();
    out.flush();
    channel.force(true);
    long length = channel.size();
    channel.close();
    Path file = directory.resolve(Backup.name(header.number()));
    DurableFiles.rename(directory.resolve(TEMPORARY), file);
    return new BackupPart(file, length, header, footer, checksum);
  }

  /** Abandons the part, and frees its disk space. */
  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(directory.resolve(TEMPORARY));
  }
}
