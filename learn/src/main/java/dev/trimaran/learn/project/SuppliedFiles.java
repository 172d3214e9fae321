package dev.trimaran.learn.project;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * Writes the files of a project that a newer release may update, such as the lessons. A checksum is
 * recorded for each file that is written. A file that does not match its checksum is the learner's
 * work and is left alone.
 */
final class SuppliedFiles {

  private static final String CHECKSUMS = ".learn/checksums";

  private SuppliedFiles() {}

  static void write(Path root, Map<String, byte[]> files) throws IOException {
    Path record = root.resolve(CHECKSUMS);
    Set<String> written = new TreeSet<>();
    if (Files.exists(record)) {
      written.addAll(Files.readAllLines(record, ISO_8859_1));
    }
    for (Map.Entry<String, byte[]> entry : files.entrySet()) {
      Path file = root.resolve(entry.getKey());
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          continue;
        }
        byte[] present = Files.readAllBytes(file);
        if (Arrays.equals(present, entry.getValue())) {
          written.add(line(entry.getKey(), present));
          continue;
        }
        if (!written.remove(line(entry.getKey(), present))) {
          continue;
        }
      }
      Files.createDirectories(file.getParent());
      Files.write(file, entry.getValue());
      written.add(line(entry.getKey(), entry.getValue()));
    }
    Files.write(record, written, ISO_8859_1);
  }

  private static String line(String path, byte[] contents) {
    var checksum = new CRC32();
    checksum.update(contents);
    return path + " " + Long.toHexString(checksum.getValue());
  }
}
