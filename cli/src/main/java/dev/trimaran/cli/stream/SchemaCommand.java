package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran stream schema}. */
@Command(
    name = "schema",
    description = {
      "Prints the SQL that creates an event log in PostgreSQL, for a tool such as Flyway.",
      "For the tables of projections, see trimaran proj schema."
    },
    footer = {"", "Example:", "  trimaran stream schema --schema bank"})
final class SchemaCommand extends ConsoleCommand {

  @Option(
      names = "--schema",
      paramLabel = "NAME",
      description = "Database schema of the log's tables (default: trimaran).")
  String schema = PostgresEventLog.DEFAULT_SCHEMA;

  @Option(
      names = "--upgrade",
      description = "Print only the migration that updates the functions of an existing log.")
  boolean upgrade;

  @Override
  public void run() {
    String sql;
    try {
      sql = upgrade ? PostgresEventLog.migrationSql(schema) : PostgresEventLog.schemaSql(schema);
    } catch (IllegalArgumentException e) {
      throw TrimaranException.usage(String.valueOf(e.getMessage()), "correct --schema");
    }
    output().result(Map.of("sql", sql), out -> out.print(sql));
  }
}
