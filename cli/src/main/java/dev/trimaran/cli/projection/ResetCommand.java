package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import dev.trimaran.events.toolkit.projection.Projector;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran proj reset}. */
@Command(
    name = "reset",
    description = {
      "Deletes a projection and its tables.",
      "If you run the projection again, it starts from the first event and repeats its side"
          + " effects. In PostgreSQL, tables that other roles use or that have policies are emptied"
          + " instead of dropped. To refill the tables while they are in use, run trimaran proj"
          + " rebuild instead."
    },
    footer = {"", "Example:", "  trimaran proj reset balances --db jdbc:sqlite:bank.db"})
final class ResetCommand extends ConsoleCommand {

  @Mixin private final NamedProjection projection = new NamedProjection();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Override
  public void run() {
    DatabaseOptions database = projection.database;
    String name = projection.name;
    ProjectionState state = projection.state(); // Report a missing projection before prompting.
    confirmation.require(
        console(),
        "The tables %s of %s will be deleted. Running the projection again will repeat its side effects."
            .formatted(state.tables(), name));
    if (!DatabaseOptions.translateErrors(() -> Projector.reset(database.source(), name))) {
      throw database.notFound(name);
    }
    output().result(Map.of("projection", name, "removed", true), "OK");
  }
}
