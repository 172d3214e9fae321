package dev.trimaran.cli.cert;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;
import picocli.CommandLine.Command;

/** The subcommands of {@code trimaran cert}. */
public final class CertSubcommands {

  private CertSubcommands() {}

  public static Subcommand of(Console console) {
    return new Subcommand(
        "cert",
        Group::new,
        List.of(
            Subcommand.leaf("init", () -> new InitCommand(console)),
            Subcommand.leaf("node", () -> new IssueCommand.Node(console)),
            Subcommand.leaf("client", () -> new IssueCommand.Client(console)),
            Subcommand.leaf("show", () -> new ShowCommand(console)),
            Subcommand.leaf("renew", () -> new RenewCommand(console)),
            Subcommand.leaf("revoke", () -> new RevokeCommand(console)),
            Subcommand.leaf("rotate-ca", () -> new RotateCommand(console))));
  }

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
      },
      mixinStandardHelpOptions = true)
  static final class Group {}
}
