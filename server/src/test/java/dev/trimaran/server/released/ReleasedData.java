package dev.trimaran.server.released;

import static dev.trimaran.server.InProcessCluster.single;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A copy of what the build of commit 94553e1 stored as one node of all roles.
 *
 * <pre>
 * data/          key-value store, event store (with a scavenged segment), keys of subjects, cache
 * backup/        of the events
 * keys.bin       the exported keys of subjects; master.key encrypts them
 * readmodel.db   tables of the toolkit in SQLite, made by balances.sql
 * </pre>
 */
record ReleasedData(Path directory) {

  /** Longer values are represented by their length and checksum. */
  private static final int LONGEST_TEXT = 40;

  static ReleasedData unpack(Path directory) throws IOException {
    return unpack("94553e1.zip", directory);
  }

  static ReleasedData unpack(String name, Path directory) throws IOException {
    InputStream archive = ReleasedData.class.getResourceAsStream(name);
    try (ZipInputStream in = new ZipInputStream(Objects.requireNonNull(archive))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.copy(in, path);
        }
      }
    }
    return new ReleasedData(directory);
  }

  /**
   * Returns the settings of a node of all roles, with the identity of the node that wrote the data.
   */
  ServerConfig config(Path data, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "--roles=kv,events,cache",
                "--initial-cluster=n1=127.0.0.1:2380",
                "--cache-append-only=true",
                "--cache-save=",
                "--events-master-key-file=" + path("master.key")));
    words.addAll(List.of(more));
    return single(data, Map.of(), words);
  }

  Path path(String name) {
    return directory.resolve(name);
  }

  /** Returns the expected results, with one line for each key or event. */
  static List<String> expected(String name) throws IOException {
    try (InputStream lines = ReleasedData.class.getResourceAsStream("94553e1/" + name)) {
      return new String(Objects.requireNonNull(lines).readAllBytes(), UTF_8).lines().toList();
    }
  }

  /** Formats bytes as in the files of expected results. */
  static String text(byte[] bytes) {
    if (bytes.length > LONGEST_TEXT) {
      CRC32 checksum = new CRC32();
      checksum.update(bytes);
      return String.format(
          Locale.ROOT, "%d bytes with checksum %08x", bytes.length, checksum.getValue());
    }
    StringBuilder text = new StringBuilder();
    for (byte each : bytes) {
      boolean plain = each >= ' ' && each < 127 && each != '\\';
      text.append(plain ? Character.toString(each) : "\\x" + HexFormat.of().toHexDigits(each));
    }
    return text.toString();
  }

  static String text(ByteString bytes) {
    return text(bytes.toByteArray());
  }
}
