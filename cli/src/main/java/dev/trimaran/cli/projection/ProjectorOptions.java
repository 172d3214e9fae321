package dev.trimaran.cli.projection;

import dev.trimaran.base.file.TextInput;
import dev.trimaran.cli.output.Output;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments that select a projection's SQL file and its database. */
final class ProjectorOptions {

  /**
   * The logger of the library that runs projections. It is turned off because the subcommands
   * report failures themselves. This field keeps the logger from being garbage collected, which
   * would reset its level.
   */
  private static final Logger TOOLKIT_LOGGER = Logger.getLogger("dev.trimaran.events.toolkit");

  static {
    TOOLKIT_LOGGER.setLevel(Level.OFF);
  }

  @Mixin final DatabaseOptions database = new DatabaseOptions();

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description =
          "SQL file that defines the projection. See trimaran proj --help for the format.")
  Path file = Path.of("");

  Projection projection(Output output) {
    Projection projection = read(file);
    if (SqlProjection.usesCurrentForms(projection)) {
      output.note(
          "note: the CLI has no renames or upcasters. If your application declares any for these"
              + " events, run the projection in the application.");
    }
    return projection;
  }

  static Projection read(Path file) {
    try {
      String text = TextInput.read(file);
      return SqlProjection.parse(text);
    } catch (ProjectionException e) {
      throw TrimaranException.failed(
          "PROJECTION",
          file + ": " + e.getMessage(),
          "see trimaran proj --help for the format of the file");
    } catch (IOException e) {
      throw new Rejected(
          e instanceof FileNotFoundException ? Rejected.Reason.WRONG_STATE : Rejected.Reason.FAILED,
          "NO_FILE",
          String.valueOf(e.getMessage()),
          "see trimaran proj --help for the format of the file");
    }
  }

  Projector projector(EventLog log) {
    return Projector.of(log, JsonEvents.of(), database.source());
  }

  /** Like {@link #projector(EventLog)}, and names the rules that match no event. */
  Projector projector(EventLog log, Projection projection, Output output) {
    Projector projector = projector(log);
    for (String type : projector.unmatchedTypes(projection)) {
      output.note("warning: '-- on %s' in %s matches no event so far".formatted(type, file));
    }
    return projector;
  }
}
