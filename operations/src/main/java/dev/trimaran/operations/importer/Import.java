package dev.trimaran.operations.importer;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.etcd.EtcdImporter;
import dev.trimaran.operations.importer.events.EventImporter;
import dev.trimaran.operations.importer.events.PostgresImporter;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportOptions;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.operations.importer.model.PostgresSource;
import dev.trimaran.operations.importer.model.Source;
import dev.trimaran.operations.importer.model.Target;
import dev.trimaran.operations.importer.redis.RedisImporter;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;

/**
 * Copies the data of a running Redis, Valkey, etcd or KurrentDB, or an event log in PostgreSQL. It
 * never writes to the source.
 */
public final class Import {

  private final ImportJob job;

  public Import(Source source, Target target, ImportOptions options, ProgressListener progress) {
    job = new ImportJob(source, target, options, progress);
  }

  /** Like {@link #run}, for an event log in PostgreSQL. Every event keeps its position. */
  public static ImportReport fromPostgres(
      PostgresSource source, Target target, ImportOptions options, ProgressListener progress) {
    return PostgresImporter.run(source, new ImportJob(null, target, options, progress));
  }

  /**
   * Starts or resumes the copy, follows changes until the cutover, and compares both sides.
   * Differences are not thrown but reported; see {@link ImportReport#requireNoDifferences}.
   *
   * @throws TrimaranException if either side fails, or if continuing could destroy data
   */
  public ImportReport run() throws IOException {
    ImportReport report =
        switch (job.source().service()) {
          case KV -> new EtcdImporter(job).run();
          case CACHE -> new RedisImporter(job).run();
          case EVENTS -> new EventImporter(job).run();
        };
    job.finish(report);
    return report;
  }

  /** Translates a checkpoint in KurrentDB's log to the target's position or revision. */
  public ImportReport translate(String checkpoint) {
    if (job.source().service() != Service.EVENTS) {
      throw ImportJob.inapplicable("--translate", "only KurrentDB has log positions");
    }
    return new EventImporter(job).translate(checkpoint);
  }
}
