package dev.trimaran.cli.projection;

import dev.trimaran.cli.model.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran proj}, the parent of the projection subcommands. */
@Command(
    name = "proj",
    description = {
      "Manages projections, which build SQL tables (read models) from events.",
      "The read models can be stored in SQLite, H2 or PostgreSQL. These subcommands do"
          + " not work with KurrentDB."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "A projection is defined in a SQL file such as this balances.sql:",
      "  -- projection balances",
      "  -- events current",
      "  CREATE TABLE {balances} (account VARCHAR PRIMARY KEY, amount BIGINT);",
      "  -- on Opened",
      "  INSERT INTO {balances} VALUES (:account, 0);",
      "  -- on Deposited",
      "  UPDATE {balances} SET amount = amount + :amount WHERE account = :account;",
      "",
      "Example:",
      "  trimaran proj run balances.sql --db jdbc:sqlite:bank.db"
    })
public final class ProjectionCommand {

  private ProjectionCommand() {}

  public static Subcommand tree() {
    return new Subcommand(
        "proj",
        ProjectionCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new ProjectionListCommand()),
            Subcommand.leaf("explain", () -> new ExplainCommand()),
            Subcommand.leaf("run", () -> new RunCommand()),
            Subcommand.leaf("rebuild", () -> new RebuildCommand()),
            Subcommand.leaf("retry", () -> new RetryCommand.Retry()),
            Subcommand.leaf("skip", () -> new RetryCommand.Skip()),
            Subcommand.leaf("reset", () -> new ResetCommand()),
            Subcommand.leaf("delete", () -> new DeleteCommand()),
            Subcommand.leaf("schema", () -> new ProjectionSchemaCommand())));
  }
}
