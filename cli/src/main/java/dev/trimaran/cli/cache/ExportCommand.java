package dev.trimaran.cli.cache;

import dev.trimaran.cache.core.store.rdb.RdbVersion;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.backup.CacheExport;
import dev.trimaran.operations.backup.RdbFormat;
import dev.trimaran.operations.text.ByteSize;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran cache export}. */
@Command(
    name = "export",
    description = {
      "Writes all databases and function libraries to an RDB file for Redis or Valkey.",
      "The cache keeps serving clients, so different keys may be from different"
          + " moments. Stop the writers first if you need a consistent file. This subcommand"
          + " does not accept --database."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran cache export dump.rdb",
      "  trimaran cache export dump.rdb --format valkey --overwrite"
    })
final class ExportCommand extends ConsoleCommand {

  @Mixin private final CacheOptions connection = new CacheOptions();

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

  @Override
  public void run() throws InterruptedException {
    if (connection.database != null || connection.selectedDatabase().orElse(0) != 0) {
      throw TrimaranException.usage(
          "an export contains all databases",
          "remove --database, or the database number in the endpoint");
    }
    CacheExport.Summary export;
    try (var progress = new ProgressLine(output())) {
      export =
          new CacheExport(file, format, overwrite).run(connection.connect().config(), progress);
    }
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("file", file.toString());
    result.put("keys", export.keys());
    result.put("bytes", export.bytes());
    result.put("rdbVersion", export.rdbVersion());
    output()
        .result(
            result,
            "Exported %s keys to %s (%s). The file requires %s."
                .formatted(
                    export.keys(),
                    file,
                    ByteSize.text(export.bytes()),
                    readers(export.rdbVersion())));
  }

  private static String readers(int version) {
    return switch (version) {
      case RdbVersion.VALKEY_9 -> "Valkey 9 or later";
      case RdbVersion.REDIS_7_4 -> "Redis 7.4 or later; for Valkey, use --format valkey";
      default -> "Redis 7.0 or later, or any Valkey";
    };
  }
}
