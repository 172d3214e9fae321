package dev.trimaran.events.client.archive;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * One completely written file of a backup. A backup consists of a sequence of such parts.
 *
 * @param checksum the checksum of the whole part, as stored after the footer
 */
record BackupPart(Path file, long bytes, PartHeader header, PartFooter footer, int checksum) {

  /** Reads the header and the footer. Entries are checked when they are read. */
  static BackupPart open(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      long length = file.length();
      byte[] begin = new byte[PartHeader.BYTES];
      file.readFully(begin);
      PartHeader header = PartHeader.read(new DataInputStream(new ByteArrayInputStream(begin)));
      byte[] end = new byte[PartFooter.BYTES + Integer.BYTES];
      if (length < begin.length + Integer.BYTES + end.length) {
        throw new EOFException();
      }
      file.seek(length - end.length);
      file.readFully(end);
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(end));
      if (in.readInt() != PartFooter.MARK) {
        throw new IllegalArgumentException("it does not end with a footer");
      }
      return new BackupPart(path, length, header, PartFooter.read(in), in.readInt());
    } catch (EOFException e) {
      throw BadBackupException.damaged(path, "it is truncated");
    } catch (IllegalArgumentException e) {
      throw BadBackupException.damaged(path, String.valueOf(e.getMessage()));
    }
  }
}
