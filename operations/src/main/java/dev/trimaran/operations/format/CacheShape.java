package dev.trimaran.operations.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The number of shards and the replication factor of a cache cluster. A backup records them, and a
 * restore leaves them in the data directory as the defaults for the first start.
 */
public record CacheShape(int shards, int factor) {

  private static final String FILE = "restored-cache";
  private static final Pattern TEXT =
      Pattern.compile("shards=(1|256)\\s+replication-factor=([1-7])\\s*");

  /** Returns the shape that a restore has left in a data directory, if any. */
  public static Optional<CacheShape> restoredIn(Path dataDirectory) throws IOException {
    Path file = dataDirectory.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Matcher text = TEXT.matcher(Files.readString(file, ISO_8859_1));
    if (!text.matches()) {
      throw new IOException(
          file + " is damaged; delete it, and set --cache-shards and --cache-copies instead");
    }
    return Optional.of(
        new CacheShape(Integer.parseInt(text.group(1)), Integer.parseInt(text.group(2))));
  }

  /** Writes the file that {@link #restoredIn} reads. */
  public void writeTo(Path dataDirectory) throws IOException {
    DurableFiles.write(
        dataDirectory.resolve(FILE), "shards=" + shards + "\nreplication-factor=" + factor + "\n");
  }

  @Override
  public String toString() {
    return (shards == 1 ? "1 shard" : shards + " shards")
        + " and a replication factor of "
        + factor;
  }
}
