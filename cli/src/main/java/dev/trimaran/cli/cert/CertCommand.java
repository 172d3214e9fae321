package dev.trimaran.cli.cert;

import dev.trimaran.cli.model.Subcommand;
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

  public static Subcommand tree() {
    return new Subcommand(
        "cert",
        CertCommand::new,
        List.of(
            Subcommand.leaf("init", () -> new InitCommand()),
            Subcommand.leaf("node", () -> new IssueCommand.Node()),
            Subcommand.leaf("client", () -> new IssueCommand.Client()),
            Subcommand.leaf("show", () -> new ShowCommand()),
            Subcommand.leaf("renew", () -> new RenewCommand()),
            Subcommand.leaf("revoke", () -> new RevokeCommand()),
            Subcommand.leaf("rotate-ca", () -> new RotateCommand())));
  }
}
