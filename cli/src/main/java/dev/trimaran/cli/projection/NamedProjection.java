package dev.trimaran.cli.projection;

import dev.trimaran.events.toolkit.projection.ProjectionState;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments that select an existing projection by database and name. */
final class NamedProjection {

  @Mixin final DatabaseOptions database = new DatabaseOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the projection.")
  String name = "";

  /**
   * Returns the state of the projection, or throws an error if the database does not contain it.
   */
  ProjectionState state() {
    return database.state(name);
  }
}
