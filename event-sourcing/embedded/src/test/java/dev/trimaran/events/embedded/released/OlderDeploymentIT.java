package dev.trimaran.events.embedded.released;

import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/**
 * Repeats the tests with a database of release 0.7.0, whose functions are migrated from version 4.
 */
@Tag("older-releases")
class OlderDeploymentIT extends ReleasedDeploymentIT {

  @Override
  String release() {
    return "f93007c";
  }

  @Override
  PostgresEventLog open(DataSource restored) {
    return PostgresEventLog.open(restored);
  }
}
