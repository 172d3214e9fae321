package dev.trimaran.operations.format;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.events.client.subjects.SubjectKey;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The format of a file with the encryption keys of data subjects: length-delimited {@link
 * SubjectKey} messages, followed by an end marker. The keys are encrypted with the master key.
 */
public final class KeyExport {

  /** The version of the file format. */
  static final int VERSION = 1;

  /**
   * The last record of the file. If it is missing, the file has been truncated. The record is
   * encoded as a key with an empty subject, and the lower 64 bits of its ID hold the format version
   * minus one.
   */
  private static final SubjectKey END_MARKER =
      SubjectKey.newBuilder().setIdMost(-1).setIdLeast(VERSION - 1).build();

  private KeyExport() {}

  /**
   * Reads all keys.
   *
   * @throws IOException if the file is truncated, of another kind or from a later release
   */
  public static List<SubjectKey> read(Path path) throws IOException {
    List<SubjectKey> keys = new ArrayList<>();
    SubjectKey next;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
      next = SubjectKey.parseDelimitedFrom(in);
      while (next != null && !isEnd(next)) {
        keys.add(next);
        next = SubjectKey.parseDelimitedFrom(in);
      }
    } catch (InvalidProtocolBufferException e) {
      next = null;
    }
    if (next == null) {
      throw new IOException(path + " is truncated or is not a key file");
    }
    if (!next.equals(END_MARKER)) {
      throw new IOException(
          path
              + " has format version "
              + (next.getIdLeast() + 1)
              + ", but this release reads version "
              + VERSION
              + ": read it with the release that wrote it");
    }
    return keys;
  }

  private static boolean isEnd(SubjectKey key) {
    return key.getSubject().isEmpty() && key.getIdMost() == END_MARKER.getIdMost();
  }

  /** Atomically and durably replaces the file. */
  public static void write(Path path, List<SubjectKey> keys) throws IOException {
    DurableFiles.replace(
        path,
        out -> {
          for (SubjectKey key : keys) {
            key.writeDelimitedTo(out);
          }
          END_MARKER.writeDelimitedTo(out);
        });
  }
}
