package dev.trimaran.cli.cert;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran cert}, the parent of the certificate subcommands. */
@Command(
    name = "cert",
    description = {
      "Issues, renews and revokes TLS certificates for nodes and clients.",
      "The files are kept in one directory. Running nodes reload a changed certificate, CA or"
          + " revocation list within five seconds."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  trimaran cert init",
      "  trimaran cert node n1 n1.example.com 10.0.0.1",
      "  trimaran cert client alice"
    })
public final class CertCommand {

  private CertCommand() {}

  public static Subcommand tree(Console console) {
    return new Subcommand(
        "cert",
        CertCommand::new,
        List.of(
            Subcommand.leaf("init", () -> new InitCommand(console)),
            Subcommand.leaf("node", () -> new IssueCommand.Node(console)),
            Subcommand.leaf("client", () -> new IssueCommand.Client(console)),
            Subcommand.leaf("show", () -> new ShowCommand(console)),
            Subcommand.leaf("renew", () -> new RenewCommand(console)),
            Subcommand.leaf("revoke", () -> new RevokeCommand(console)),
            Subcommand.leaf("rotate-ca", () -> new RotateCommand(console))));
  }
}
