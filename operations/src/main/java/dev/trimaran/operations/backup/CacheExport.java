package dev.trimaran.operations.backup;

import static dev.trimaran.operations.model.ProgressListener.UNKNOWN;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.connection.cache.InfoFields;
import dev.trimaran.operations.model.ProgressListener;
import dev.trimaran.operations.model.ProgressListener.Unit;
import dev.trimaran.operations.text.ByteSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Exports all databases and function libraries of a cache to an RDB file for Redis or Valkey. */
public final class CacheExport {

  /** The contents of an exported file. */
  public record Summary(long keys, long bytes, int rdbVersion) {}

  private final Path file;
  private final RdbFormat format;
  private final boolean overwrite;

  /**
   * Describes the file to write.
   *
   * @param overwrite whether to replace an existing file, unless the cache has lost most of its
   *     data since that file was written
   */
  public CacheExport(Path file, RdbFormat format, boolean overwrite) {
    this.file = file;
    this.format = format;
    this.overwrite = overwrite;
  }

  /** Writes the file. Different keys may be from different moments. */
  public Summary run(ServiceConfig cache, ProgressListener progress) throws InterruptedException {
    check(cache);
    try {
      long keys = export(cache, progress);
      try (InputStream in = Files.newInputStream(file)) {
        int version = RdbVersion.ofHeader(in.readNBytes(RdbVersion.HEADER_BYTES));
        return new Summary(keys, Files.size(file), version);
      }
    } catch (FileAlreadyExistsException e) {
      throw exists();
    } catch (IOException e) {
      throw cannotWrite(Failures.describe(e));
    }
  }

  private void check(ServiceConfig cache) {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw TrimaranException.usage(
          file + " is not a regular file", "pass the name of the file to write, such as dump.rdb");
    }
    if (!overwrite && Files.exists(file)) {
      throw exists();
    }
    if (!Files.isDirectory(directory())) {
      throw cannotWrite("the directory " + directory() + " does not exist");
    }
    Object server = new CacheConnection(cache, 0).request("INFO", List.of("server"));
    if (!InfoFields.isTrimaran(InfoFields.of(String.valueOf(server)))) {
      throw TrimaranException.invalid(
          "NOT_TRIMARAN",
          "the server at this endpoint is not a Trimaran cache",
          "export from Redis or Valkey with: redis-cli --rdb " + file);
    }
  }

  /** Writes a temporary file and renames it, so that a failure leaves no partial file. */
  private long export(ServiceConfig cache, ProgressListener progress)
      throws IOException, InterruptedException {
    Path temporary = Files.createTempFile(directory(), "export-", ".tmp");
    temporary.toFile().deleteOnExit();
    var download =
        new CacheDownload(cache, keys -> progress.count("exporting", keys, UNKNOWN, Unit.KEYS));
    try {
      long keys = download.saveTo(temporary, format);
      if (overwrite) {
        requireNoLoss(download, temporary);
        DurableFiles.rename(temporary, file);
      } else {
        Files.move(temporary, file); // Fails if the file has been created meanwhile.
        DurableFiles.syncDirectory(directory());
      }
      return keys;
    } catch (OutcomeUnknown e) {
      throw TrimaranException.unreachable(
          "the cache stopped responding during the export"
              + download.position()
              + ", so "
              + file
              + " was not written",
          "check trimaran status and try again; for very large keys, increase --timeout");
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private void requireNoLoss(CacheDownload download, Path exported) {
    long before = CacheDownload.contentBytes(file);
    long now = CacheDownload.contentBytes(exported);
    Instant written = Instant.ofEpochMilli(file.toFile().lastModified());
    if (BackupLoss.isLikely(before, now, download.hasRestartedSince(written))) {
      throw TrimaranException.wrongState(
          "DATA_WOULD_BE_LOST",
          "%s was not replaced, because it has %s of data and the cache has only %s"
              .formatted(file, ByteSize.text(before), ByteSize.text(now)),
          "the file may be the only copy of lost keys; choose another file, or delete it first");
    }
  }

  private Path directory() {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  private TrimaranException exists() {
    return TrimaranException.failed(
        "FILE_EXISTS", file + " already exists", "choose another file, or add --overwrite");
  }

  private TrimaranException cannotWrite(String reason) {
    return TrimaranException.failed(
        "CANNOT_WRITE",
        "cannot write " + file + ": " + reason,
        "check the path, the free space and the permissions");
  }
}
