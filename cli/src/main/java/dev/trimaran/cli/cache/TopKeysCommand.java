package dev.trimaran.cli.cache;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.failure.TrimaranException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The subcommands that list the hottest and the largest keys. They work only with Trimaran. */
abstract sealed class TopKeysCommand extends ConsoleCommand {

  @Mixin private final CacheOptions connection = new CacheOptions();

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Maximum number of keys to list (default: ${DEFAULT-VALUE}).")
  int count = 10;

  /** Sends the command and prints a table with one column for each of the given fields. */
  void show(String command, List<String> arguments, List<String> fields) {
    if (count < 1) {
      throw TrimaranException.usage(
          "--count is " + count + ", but must be at least 1",
          "specify a positive number, such as --count 10");
    }
    Object reply = connection.connect().request(command, arguments);
    List<Map<String, Object>> rows = new ArrayList<>();
    if (reply instanceof List<?> all) {
      all.forEach(each -> rows.add(row((List<?>) each)));
    }
    Table table =
        new Table(
            fields.stream()
                .map(field -> field.replace('_', ' ').toUpperCase(Locale.ROOT))
                .toArray(String[]::new));
    for (Map<String, Object> row : rows) {
      table.row(fields.stream().map(field -> row.getOrDefault(field, "")).toArray());
    }
    output().result(Map.of("keys", rows), table::print);
  }

  /** Converts a list of alternating names and values to a map. */
  private static Map<String, Object> row(List<?> flat) {
    Map<String, Object> row = new LinkedHashMap<>();
    for (int i = 0; i + 1 < flat.size(); i += 2) {
      Object value = flat.get(i + 1);
      row.put(String.valueOf(flat.get(i)), value instanceof Number ? value : String.valueOf(value));
    }
    return row;
  }

  /** {@code trimaran cache hotkeys}. */
  @Command(
      name = "hotkeys",
      description = {
        "Lists the keys that were requested most often in the last one to two minutes.",
        "Each request rate is an estimate that may be too high by up to the value of" + " 'error'."
      },
      footer = {"", "Example:", "  trimaran cache hotkeys --count 5"})
  static final class Hot extends TopKeysCommand {

    @Override
    public void run() {
      show(
          "HOTKEYS",
          List.of(Integer.toString(count)),
          List.of("key", "database", "ops_per_second", "error", "percent"));
    }
  }

  /** {@code trimaran cache bigkeys}. */
  @Command(
      name = "bigkeys",
      description = "Lists the largest keys.",
      footer = {"", "Example:", "  trimaran cache bigkeys --by elements"})
  static final class Big extends TopKeysCommand {

    @Option(
        names = "--by",
        paramLabel = "WHAT",
        description = "How to measure the size of a key: bytes or elements (default: bytes).")
    String by = "bytes";

    @Override
    public void run() {
      if (!by.equals("bytes") && !by.equals("elements")) {
        throw TrimaranException.usage(
            "--by is " + by + ", but must be bytes or elements", "use --by bytes or --by elements");
      }
      show(
          "BIGKEYS",
          List.of(Integer.toString(count), "BY", by),
          List.of("key", "database", "type", "bytes", "elements"));
    }
  }
}
