package dev.trimaran.examples.billing;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.spring.job.JobRun;
import dev.trimaran.spring.job.OncePerCluster;
import java.time.Instant;
import java.util.Optional;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/** Counts the invoices every five seconds, on one of the instances. */
@Service
class Reports {
  record Report(Instant period, long invoices) {}

  private final DistributedMap<Long, Prices.Price> invoices;
  private final DistributedMap<String, Report> reports;

  Reports(Trimaran trimaran) {
    invoices = trimaran.map("invoices", Long.class, Prices.Price.class);
    reports = trimaran.map("reports", String.class, Report.class);
  }

  @OncePerCluster("report")
  @Scheduled(fixedRateString = "5s")
  public void report() {
    JobRun run = JobRun.current();
    reports.fencedBy(run.lock()).put("latest", new Report(run.period(), invoices.size()));
  }

  Optional<Report> latest() {
    return reports.get("latest");
  }
}
