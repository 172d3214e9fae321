package dev.trimaran.examples.shop;

import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.spring.events.ScheduledJob;
import java.sql.Timestamp;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

/** Records the total of all paid orders on the first day of each month. */
@Service
record SalesReports(JdbcTemplate database) {

  private static final String INSERT =
      """
      INSERT INTO sales_reports SELECT ?, coalesce(sum(cents), 0) FROM orders WHERE status = 'PAID'
      ON CONFLICT DO NOTHING
      """;

  /** A crash can repeat a run, so its period is the report's primary key. */
  @ScheduledJob(value = "sales-report", cron = "0 6 1 * *", zone = "Europe/Berlin")
  void report(JobCall call) {
    database.update(INSERT, Timestamp.from(call.period()));
  }
}
