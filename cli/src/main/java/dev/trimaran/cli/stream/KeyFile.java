package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.events.client.archive.PrivateFiles;
import dev.trimaran.events.client.subjects.SubjectKey;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A file with the encryption keys of data subjects (the people whose personal data is encrypted).
 * The file may be the only copy of those keys.
 */
final class KeyFile {

  /** The version of the file format. */
  static final int VERSION = 1;

  /**
   * The last record of the file. If it is missing, the file has been truncated. The record is
   * encoded as a key with an empty subject, and the lower 64 bits of its ID hold the format version
   * minus one.
   */
  private static final SubjectKey END_MARKER =
      SubjectKey.newBuilder().setIdMost(-1).setIdLeast(VERSION - 1).build();

  private final Path path;

  KeyFile(Path path) {
    this.path = path.toAbsolutePath();
  }

  List<SubjectKey> read() throws IOException {
    List<SubjectKey> keys = new ArrayList<>();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
      SubjectKey next = SubjectKey.parseDelimitedFrom(in);
      while (next != null && !isEnd(next)) {
        keys.add(next);
        next = SubjectKey.parseDelimitedFrom(in);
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
    }
    return keys;
  }

  private static boolean isEnd(SubjectKey key) {
    return key.getSubject().isEmpty() && key.getIdMost() == END_MARKER.getIdMost();
  }

  /**
   * Fails if overwriting the file would lose a key that the cluster does not have. Keys of data
   * subjects that the cluster has erased are exempt, because those keys are meant to be destroyed.
   *
   * @param exported the keys exported by the cluster; an empty key denotes an erased subject
   */
  void checkNothingIsLost(List<SubjectKey> exported) throws IOException {
    if (!Files.exists(path)) {
      return;
    }
    Set<SubjectKey> exportedKeys = new HashSet<>();
    exported.forEach(key -> exportedKeys.add(withoutKeyMaterial(key)));
    long lost =
        read().stream()
            .filter(key -> !exportedKeys.contains(withoutKeyMaterial(key)))
            .filter(key -> !exportedKeys.contains(erased(key.getSubject())))
            .count();
    if (lost > 0) {
      throw new CliError(
          ExitCode.FAILED,
          "KEYS_WOULD_BE_LOST",
          String.format(
              Locale.ROOT,
              "%s was not overwritten, because it has %d keys that this event store neither holds"
                  + " nor has erased",
              path,
              lost),
          "import them with trimaran stream keys --from "
              + path
              + ", choose another file, or discard them with --force");
    }
  }

  private static SubjectKey erased(String subject) {
    return SubjectKey.newBuilder().setSubject(subject).build();
  }

  /**
   * Returns the key without its key material. The material is encrypted with the cluster's master
   * key and changes whenever the master key does, so it must be ignored when keys are compared.
   */
  private static SubjectKey withoutKeyMaterial(SubjectKey key) {
    return key.toBuilder().clearWrapped().build();
  }

  /**
   * Writes the keys to a temporary file, syncs it to disk, and then atomically replaces this file.
   */
  void write(List<SubjectKey> keys) throws IOException {
    Path temporary = path.resolveSibling(path.getFileName() + ".new");
    try (FileChannel channel = PrivateFiles.create(temporary)) {
      OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
      for (SubjectKey key : keys) {
        key.writeDelimitedTo(out);
      }
      END_MARKER.writeDelimitedTo(out);
      out.flush();
      channel.force(true);
    }
    Files.move(
        temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    Path directory = path.getParent();
    if (directory != null) {
      PrivateFiles.syncDirectory(directory);
    }
  }
}
