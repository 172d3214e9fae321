package dev.trimaran.cli.migration;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.importer.Import;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.Cutover;
import dev.trimaran.operations.importer.model.ImportOptions;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.importer.model.PostgresSource;
import dev.trimaran.operations.importer.model.Source;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran import}. */
@Command(
    name = "import",
    description = {
      "Copies a running Redis, Valkey, etcd, KurrentDB or PostgreSQL event log into a cluster.",
      "The import never writes to the source, and ends by comparing both sides. To"
          + " resume an interrupted import, run the same command again. The options without"
          + " 'source' in their names apply to the target.",
      "Once the import has started, it retries a failed request for up to a minute. If"
          + " the comparison finds differences, the command lists the first ten and exits with"
          + " code 1. An import from PostgreSQL stops at the first difference, and rejects"
          + " --overwrite, --skip-unsupported, --state and --translate."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran import redis://old-cache:6379",
      "  trimaran import etcd://old-1:2379,old-2:2379 --follow",
      "  trimaran import postgresql://app@db:5432/bank --follow",
      "  trimaran import 'kurrentdb://old-events:2113?tls=false' --dir ./cluster"
    })
public final class ImportCommand extends ConsoleCommand {

  @Option(
      names = "--follow",
      description =
          "Keep copying changes after the initial copy. To cut over, stop the source's"
              + " writers and press Enter; for PostgreSQL, execute the SQL statement that the"
              + " import prints. Instead of pressing Enter, you can interrupt the command and run"
              + " it again without --follow. The end of standard input does not cut over.")
  boolean follow;

  @Option(
      names = "--overwrite",
      description =
          "Import even if the target already has data. Existing data may be replaced or deleted;"
              + " the migration page of each system has the rules.")
  boolean overwrite;

  @Option(
      names = "--skip-unsupported",
      description = "Skip and list data that the target cannot store, instead of stopping.")
  boolean skipUnsupported;

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "File from which an interrupted import resumes (default:"
              + " ./trimaran-import-HOST-PORT.state, named after the source). FILE.owned records"
              + " what the import has written. The two files contain no passwords, and are deleted"
              + " when both sides are equal. An import from KurrentDB stores its progress in the"
              + " target instead, and rejects this option.")
  @Nullable Path state;

  @Option(
      names = "--translate",
      paramLabel = "POSITION",
      description =
          "Translate a position in KurrentDB's log, such as a stored checkpoint, to the"
              + " target's position. Also accepts a revision of a category stream, as"
              + " REVISION@$ce-NAME.")
  @Nullable String translate;

  @Mixin final SourceOptions sourceOptions = new SourceOptions();
  @Mixin final TargetOptions targetOptions = new TargetOptions();

  @Override
  public void run() throws IOException {
    ImportReport report;
    try (var progress = new ProgressLine(output())) {
      Optional<Cutover> cutover = follow ? Optional.of(prompt(progress)) : Optional.empty();
      var options =
          new ImportOptions(overwrite, skipUnsupported, Optional.ofNullable(state), cutover);
      report = run(options, progress);
    }
    output().result(data(report), out -> print(out, report));
    report.requireNoDifferences();
  }

  private Cutover prompt(ProgressLine progress) {
    return sourceOptions.isPostgres()
        ? CutoverPrompt.silent(console())
        : new CutoverPrompt(console(), progress);
  }

  private ImportReport run(ImportOptions options, ProgressLine progress) throws IOException {
    if (sourceOptions.isPostgres()) {
      if (translate != null) {
        throw ImportJob.inapplicable("--translate", "every event keeps its position");
      }
      PostgresSource source = sourceOptions.parsePostgres(System.getenv(), targetOptions.timeout);
      return Import.fromPostgres(source, targetOptions.select(Service.EVENTS), options, progress);
    }
    String password = System.getenv().getOrDefault(Source.PASSWORD_VARIABLE, "");
    Source source = sourceOptions.parse(password, targetOptions.timeout);
    var job = new Import(source, targetOptions.select(source.service()), options, progress);
    return translate == null ? job.run() : job.translate(translate);
  }

  static Map<String, Object> data(ImportReport report) {
    Map<String, Object> data = new LinkedHashMap<>(report.facts());
    if (report.isCompared()) {
      data.put("equal", report.isEqual());
      data.put("differences", data(report.differences()));
      data.put("skipped", data(report.skippedItems()));
    }
    data.put("notes", report.notes());
    return data;
  }

  private static Map<String, Object> data(ImportReport.Findings findings) {
    return new TreeMap<>(Map.of("count", findings.count(), "first", findings.first()));
  }

  private static void print(PrintStream out, ImportReport report) {
    Map<String, Object> facts = report.facts();
    int width = facts.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
    facts.forEach((name, value) ->
        out.println(name.replace('_', ' ') + " ".repeat(width - name.length()) + value));
    print(out, "skipped", report.skippedItems());
    print(out, "differences", report.differences());
    report.notes().forEach(note -> out.println("note: " + note));
    if (report.isEqual()) {
      out.println(
          "complete: the source and the target are equal"
              + (report.skippedItems().count() > 0 ? ", except for the skipped data" : ""));
    }
  }

  private static void print(PrintStream out, String title, ImportReport.Findings findings) {
    if (findings.count() > 0) {
      out.printf(Locale.ROOT, "%s (%,d):%n", title, findings.count());
      findings.first().forEach(line -> out.println("  " + line));
    }
    if (findings.count() > findings.first().size()) {
      out.printf(Locale.ROOT, "  and %,d more%n", findings.count() - findings.first().size());
    }
  }
}
