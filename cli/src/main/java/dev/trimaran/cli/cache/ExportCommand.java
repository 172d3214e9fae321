package dev.trimaran.cli.cache;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.cache.InfoFields;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.text.ByteSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran cache export}. */
@Command(
    name = "export",
    description = {
      "Writes all databases and function libraries to an RDB file for Redis or Valkey.",
      "The cache keeps serving clients, so different keys may be from different moments. Stop the"
          + " writers first if you need a consistent file."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran cache export dump.rdb",
      "  trimaran cache export dump.rdb --format valkey --overwrite"
    },
    mixinStandardHelpOptions = true)
final class ExportCommand implements Runnable {

  private static final long KEYS_PER_PROGRESS_UPDATE = 10_000;

  private final Console console;
  @Mixin private final CacheOptions connection = new CacheOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Parameters(paramLabel = "FILE", description = "File to write.")
  Path file = Path.of("");

  @Option(
      names = "--format",
      paramLabel = "SERVER",
      description =
          "Server that will load the file: redis or valkey (default: redis). The formats differ"
              + " only if a hash has fields with a TTL.")
  RdbFormat format = RdbFormat.redis;

  @Option(names = "--overwrite", description = "Replace the file if it exists.")
  boolean overwrite;

  private long shownKeys;

  ExportCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    check();
    Output printer = output.on(console);
    try {
      long keys = export(printer);
      int version;
      try (InputStream in = Files.newInputStream(file)) {
        version = RdbVersion.ofHeader(in.readNBytes(RdbVersion.HEADER_BYTES));
      }
      long bytes = Files.size(file);
      Map<String, Object> result = new LinkedHashMap<>();
      result.put("file", file.toString());
      result.put("keys", keys);
      result.put("bytes", bytes);
      result.put("rdbVersion", version);
      printer.result(
          result,
          "Exported %s keys to %s (%s). The file requires %s."
              .formatted(keys, file, ByteSize.text(bytes), readers(version)));
    } catch (FileAlreadyExistsException _) {
      throw exists();
    } catch (IOException e) {
      throw cannotWrite(Failures.describe(e));
    }
  }

  private void check() {
    if (connection.database != null || connection.selectedDatabase().orElse(0) != 0) {
      throw TrimaranException.usage(
          "an export contains all databases",
          "remove --database, or the database number in the endpoint");
    }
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
    Object server = connection.connect().request("INFO", List.of("server"));
    if (!InfoFields.isTrimaran(InfoFields.of(String.valueOf(server)))) {
      throw TrimaranException.invalid(
          "NOT_TRIMARAN",
          "the server at this endpoint is not a Trimaran cache",
          "export from Redis or Valkey with: redis-cli --rdb " + file);
    }
  }

  /** Writes a temporary file and renames it, so that a failure leaves no partial file. */
  private long export(Output printer) throws IOException {
    Path temporary = Files.createTempFile(directory(), "export-", ".tmp");
    temporary.toFile().deleteOnExit();
    var download = new CacheDownload(connection, count -> show(printer, count));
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
    } catch (TrimaranException e) {
      if (!(e instanceof OutcomeUnknown)) {
        throw e;
      }
      throw TrimaranException.unreachable(
          "the cache stopped responding during the export"
              + download.position()
              + ", so "
              + file
              + " was not written",
          "check trimaran status and try again; for very large keys, increase --timeout");
    } finally {
      printer.updateProgress("");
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

  private void show(Output printer, long keys) {
    if (keys - shownKeys >= KEYS_PER_PROGRESS_UPDATE) {
      shownKeys = keys;
      printer.updateProgress("exporting: " + keys + " keys");
    }
  }

  private Path directory() {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  private static String readers(int version) {
    return switch (version) {
      case RdbVersion.VALKEY_9 -> "Valkey 9 or later";
      case RdbVersion.REDIS_7_4 -> "Redis 7.4 or later; for Valkey, use --format valkey";
      default -> "Redis 7.0 or later, or any Valkey";
    };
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
