package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trimaran proj schema}. */
@Command(
    name = "schema",
    description = {
      "Prints the SQL that creates the tables of projections in PostgreSQL.",
      "Run it as a migration if the application's role may not create tables. The toolkit's own"
          + " tables are included, and are created only if they are missing."
    },
    footer = {"", "Example:", "  trimaran proj schema balances.sql"})
final class ProjectionSchemaCommand extends ConsoleCommand {
  @Parameters(paramLabel = "FILE", description = "SQL files that define new projections.")
  List<Path> files = List.of();

  @Override
  public void run() {
    Projection[] projections =
        files.stream().map(ProjectorOptions::read).toArray(Projection[]::new);
    String sql = DatabaseOptions.translateErrors(() -> Projector.schemaSql(projections));
    output().result(Map.of("sql", sql), out -> out.print(sql));
  }
}
