package dev.trimaran.cli.cert;

import dev.trimaran.cli.model.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran cert}, the parent of the certificate subcommands. */
@Command(
    name = "cert",
    description = {
      "Issues, renews and revokes TLS certificates for nodes and clients.",
      "The files are kept in one directory. Running nodes reload a changed certificate,"
          + " CA or revocation list within five seconds.",
      "The server's --tls-ca, --tls-crl, --tls-cert and --tls-key take ca.crt, ca.crl,"
          + " NAME.crt and NAME.key. The corresponding flags for peers take peer-ca.crt,"
          + " peer-ca.crl, NAME-peer.crt and NAME-peer.key. Do not copy the keys of the CAs"
          + " (ca.key, peer-ca.key and previous/) to nodes or clients. Keep issued/, which"
          + " revoke reads.",
      "Keys are unencrypted P-256 keys in files of mode 0600. A validity period can be"
          + " 1 to 36,500 days."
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
