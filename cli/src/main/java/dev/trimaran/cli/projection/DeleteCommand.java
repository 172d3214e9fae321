package dev.trimaran.cli.projection;

import dev.trimaran.cli.output.Confirmation;
import dev.trimaran.cli.output.ConsoleCommand;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran proj delete}. */
@Command(
    name = "delete",
    description = {
      "Deletes the tables and the checkpoint of a projection that you have removed or renamed.",
      "Unlike trimaran proj reset, the command fails while the projection is running."
    },
    footer = {"", "Example:", "  trimaran proj delete balances --db jdbc:sqlite:bank.db"})
final class DeleteCommand extends ConsoleCommand {
  @Mixin private final NamedProjection projection = new NamedProjection();
  @Mixin private final Confirmation confirmation = new Confirmation();

  @Override
  public void run() {
    confirmation.require(
        console(),
        "The tables %s of %s will be deleted."
            .formatted(projection.state().tables(), projection.name));
    projection.database.admin(admin -> {
      admin.delete(projection.name);
      return true;
    });
    output().result(Map.of("projection", projection.name, "removed", true), "OK");
  }
}
