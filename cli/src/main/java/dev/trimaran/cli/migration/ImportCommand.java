package dev.trimaran.cli.migration;

import dev.trimaran.cli.migration.etcd.EtcdImporter;
import dev.trimaran.cli.migration.events.EventImporter;
import dev.trimaran.cli.migration.job.ImportJob;
import dev.trimaran.cli.migration.job.ImportOptions;
import dev.trimaran.cli.migration.job.ImportReport;
import dev.trimaran.cli.migration.job.Importer;
import dev.trimaran.cli.migration.redis.RedisImporter;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran import}. */
@Command(
    name = "import",
    description = {
      "Copies the data of a running Redis, Valkey, etcd or KurrentDB into a running cluster.",
      "The import never writes to the source, and ends by comparing both sides. To resume an"
          + " interrupted import, run the same command again. The options without 'source' in their"
          + " names apply to the target."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran import redis://old-cache:6379",
      "  trimaran import etcd://old-1:2379,old-2:2379 --follow",
      "  trimaran import 'kurrentdb://old-events:2113?tls=false' --dir ./cluster"
    },
    mixinStandardHelpOptions = true)
public final class ImportCommand implements Callable<Integer> {

  private final Console console;

  @Mixin private final ImportOptions options = new ImportOptions();

  public ImportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    ImportJob job = new ImportJob(options, console);
    ImportReport report;
    try {
      report = importer(job).run();
    } finally {
      job.progress().clear();
    }
    job.finish(report);
    return ExitCode.OK.number();
  }

  private static Importer importer(ImportJob job) {
    return switch (job.source().service()) {
      case KV -> new EtcdImporter(job);
      case CACHE -> new RedisImporter(job);
      case EVENTS -> new EventImporter(job);
    };
  }
}
