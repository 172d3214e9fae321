package dev.trimaran.cli.projection;

import dev.trimaran.events.toolkit.projection.ProjectionState;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A projection that its database knows by name. */
final class NamedProjection {

  @Mixin final DatabaseOptions database = new DatabaseOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the projection.")
  String name = "";

  /** Where it is; an error when the database does not know it. */
  ProjectionState state() {
    return database.state(name);
  }
}
