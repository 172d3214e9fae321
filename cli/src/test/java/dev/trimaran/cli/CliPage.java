package dev.trimaran.cli;

import static java.util.Map.entry;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders help texts as one Markdown page. */
final class CliPage {

  /** The classes whose options are listed once, at the end of the page, with their headings. */
  private static final Map<String, String> SHARED =
      Map.ofEntries(
          entry("cli.output.ConsoleCommand", "Output"),
          entry("cli.connection.TlsOptions", "TLS"),
          entry("cli.connection.StoreConnection", "Key-value connection"),
          entry("cli.connection.ConnectionOptions", "Key-value user"),
          entry("cli.connection.ClusterOptions", "Per-system"),
          entry("cli.cache.CacheOptions", "Cache connection"),
          entry("cli.stream.EventOptions", "Event store connection"),
          entry("cli.member.MemberOptions", "Administrator"),
          entry("cli.member.WaitOptions", "Waiting"),
          entry("cli.cert.DirectoryCommand", "Certificate directory"),
          entry("benchmarks.harness.RunOptions", "Benchmark run"),
          entry("benchmarks.harness.ReportOptions", "Benchmark report"),
          entry("benchmarks.harness.ScheduleOptions", "Benchmark schedule"),
          entry("benchmarks.cache.server.CacheSuiteCommand", "Cache benchmark"),
          entry("chaos.process.MixedCommand", "Mixed chaos"),
          entry("chaos.process.RunOptions", "Chaos run"),
          entry("chaos.process.RunOptions$Timed", "Chaos duration"),
          entry("chaos.process.Main$Options", "Key-value chaos"));

  /** Quoted text, or a flag, variable or URL without the punctuation that follows it. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<!\\w)'([^']+)'|((?<![\\w-])--[\\w-]*|[\\w@]*\\$[\\w<>-]+|[\\w:]+://(?:\\S*\\w)?|[*<>])");

  private final List<String> index = new ArrayList<>();
  private final List<String> blocks = new ArrayList<>();
  private final Map<String, List<String>> sharedRows = new TreeMap<>();

  /** Adds a command and its subcommands. */
  void add(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.usageMessage().hidden()) {
      return;
    }
    heading(spec.qualifiedName().substring("trimaran ".length()));
    if (command.getSubcommands().isEmpty()) {
      paragraph("`" + synopsis(spec) + "`");
    }
    text(spec.usageMessage().description());
    String[] footer = spec.usageMessage().footer();
    if (spec.parent() == null || !Arrays.equals(footer, spec.parent().usageMessage().footer())) {
      text(footer);
    }
    arguments(spec);
    command.getSubcommands().values().stream().distinct().forEach(this::add);
  }

  /** Adds a command whose help is already formatted for a terminal. */
  void addPlain(String name, String help) {
    heading(name);
    code(help);
  }

  void paragraph(String markdown) {
    blocks.add(markdown);
  }

  String render(String regenerate) {
    assertThat(sharedRows).containsOnlyKeys(SHARED.values());
    String shared =
        sharedRows.entrySet().stream()
            .map(each -> "### " + each.getKey() + " options\n\n" + table(each.getValue()))
            .collect(joining("\n\n"));
    return """
    <!-- Generated from the help texts by: %s -->
    # Command-line reference

    This page has the `--help` text of every subcommand. [Using the command line](cli-usage.md)
    explains addresses, credentials and exit codes.

    Subcommands: %s.

    %s

    ## Shared options

    %s
    """
        .formatted(regenerate, String.join(", ", index), String.join("\n\n", blocks), shared);
  }

  private void heading(String name) {
    boolean isNested = name.contains(" ");
    paragraph((isNested ? "### " : "## ") + name);
    if (!isNested) {
      index.add(link(name, name));
    }
  }

  private static String synopsis(CommandSpec spec) {
    var line = new StringBuilder(spec.qualifiedName());
    spec.options().stream()
        .filter(option -> option.required() && option.group() == null)
        .forEach(option -> line.append(' ').append(label(option)));
    line.append(" [OPTIONS]");
    for (ArgSpec parameter : spec.positionalParameters()) {
      String label = parameter.paramLabel().replaceFirst("^\\w*FLAG$", "-- $0");
      line.append(' ')
          .append(parameter.required() || label.startsWith("[") ? label : "[" + label + "]");
      line.append(parameter.isMultiValue() && !label.endsWith("...") ? "..." : "");
    }
    return line.toString();
  }

  /** Adds each run of indented lines as a code block, and each other line as a paragraph. */
  private void text(String[] lines) {
    String all = String.join("\n", lines).replace("%n", "\n").replace("%%", "%");
    Pattern.compile("(?m)(?:^  .*\n?)+|^.+")
        .matcher(all)
        .results()
        .forEach(match -> {
          String part = match.group();
          if (part.startsWith("  ")) {
            code(part);
          } else if (!part.matches("Examples?:")) {
            paragraph(markdown(part));
          }
        });
  }

  private void code(String text) {
    paragraph("```text\n" + text.stripTrailing().stripIndent() + "\n```");
  }

  private void arguments(CommandSpec spec) {
    List<String> own = new ArrayList<>();
    spec.positionalParameters().forEach(each -> own.add(row(each.paramLabel(), each)));
    Map<String, List<String>> shared = new TreeMap<>();
    for (OptionSpec option : spec.options()) {
      if (!option.hidden() && !option.usageHelp() && !option.versionHelp()) {
        String owner = ((Member) option.userObject()).getDeclaringClass().getName();
        String title = SHARED.get(owner.substring("dev.trimaran.".length()));
        List<String> rows =
            title == null ? own : shared.computeIfAbsent(title, _ -> new ArrayList<>());
        rows.add(row(label(option), option));
      }
    }
    if (!own.isEmpty()) {
      paragraph(table(own));
    }
    shared.forEach((title, rows) ->
        assertThat(rows)
            .as("the shared options of %s", spec.qualifiedName())
            .isEqualTo(sharedRows.computeIfAbsent(title, _ -> rows)));
    if (!shared.isEmpty()) {
      paragraph(
          shared.keySet().stream()
              .map(title -> link(title, title + " options"))
              .collect(joining(", ", "Shared options: ", ".")));
    }
  }

  private static String label(OptionSpec option) {
    String value =
        option.arity().min() == 0 ? "[" + option.paramLabel() + "]" : option.paramLabel();
    return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + value);
  }

  private static String row(String label, ArgSpec argument) {
    String description = markdown(String.join(" ", argument.description()));
    return "| `%s` | %s |".formatted(label.replace("|", "\\|"), description.replace("|", "\\|"));
  }

  private static String table(List<String> rows) {
    return "| Argument | Description |\n|---|---|\n" + String.join("\n", rows);
  }

  private static String link(String text, String heading) {
    return "[" + text + "](#" + heading.toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
  }

  private static String markdown(String help) {
    return CODE.matcher(help).replaceAll("`$1$2`");
  }
}
