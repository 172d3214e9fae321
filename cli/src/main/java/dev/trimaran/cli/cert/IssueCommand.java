package dev.trimaran.cli.cert;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.pki.CertificateDirectory;
import dev.trimaran.pki.Credential;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that issue certificates for a new name. */
abstract class IssueCommand extends DirectoryCommand {

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description =
          "Validity period, in days (default: ${DEFAULT-VALUE}). A certificate expires with its CA"
              + " at the latest.")
  int days;

  @Option(
      names = "--force",
      description =
          "Replace an existing key and certificate of this name. The old certificate stays valid"
              + " until it expires or is revoked.")
  boolean force;

  final TrimaranException exists(FileAlreadyExistsException cause, String name) {
    return TrimaranException.wrongState(
        "EXISTS",
        cause.getFile() + " already exists",
        "add --force to replace it, or renew it with: " + command("renew " + name));
  }

  /** {@code trimaran cert node}. */
  @Command(
      name = "node",
      description = {
        "Issues the certificates of a node.",
        "NAME.crt is for the client ports, and NAME-peer.crt is for the connections between nodes."
            + " Both are valid for the given hosts and for localhost, 127.0.0.1 and ::1."
      },
      footer = {
        "",
        "Examples:",
        "  trimaran cert node n1 n1.example.com 10.0.0.1",
        "  trimaran cert node pods '*.trimaran.default.svc' --days 90"
      })
  static final class Node extends IssueCommand {

    @Parameters(
        index = "0",
        paramLabel = "NAME",
        description = "Name of the node, used for the files and as the common name.")
    String name = "";

    @Parameters(
        index = "1..*",
        arity = "1..*",
        split = ",",
        hideParamSyntax = true,
        paramLabel = "HOST...",
        description =
            "Every DNS name and IP address under which clients or other nodes reach the node.")
    List<String> hosts = new ArrayList<>();

    @Override
    void run(CertificateDirectory certificates) throws IOException {
      try {
        certificates.issueNode(
            name, hosts.stream().map(String::strip).toList(), validity(days), force);
      } catch (FileAlreadyExistsException e) {
        throw exists(e, name);
      }
      Credential.Paths own = certificates.credential(name);
      Credential.Paths peer = certificates.peerCredential(name);
      Map<String, String> flags = new LinkedHashMap<>();
      flags.put("tls-cert", own.certificate().toString());
      flags.put("tls-key", own.key().toString());
      flags.put("tls-ca", certificates.authority().toString());
      flags.put("tls-crl", certificates.revocations().toString());
      flags.put("peer-tls-cert", peer.certificate().toString());
      flags.put("peer-tls-key", peer.key().toString());
      flags.put("peer-tls-ca", certificates.peerAuthority().toString());
      flags.put("peer-tls-crl", certificates.peerRevocations().toString());
      List<String> valid =
          CertificateNames.hosts(PemFile.certificates(own.certificate()).getFirst());
      Instant expiry = expiry(own.certificate());
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("name", name);
      data.put("hosts", valid);
      data.put("expires", expiry.toString());
      data.put("flags", flags);
      output()
          .result(
              data,
              out -> {
                out.println("issued the certificates of node " + name + ", valid until " + expiry);
                out.println("hosts: " + String.join(", ", valid));
                out.println("Copy these files to the node, and pass them to trimaran server:");
                flags.forEach((flag, file) -> out.println("  --" + flag + " " + file));
              });
    }
  }

  /** {@code trimaran cert client}. */
  @Command(
      name = "client",
      description = {
        "Issues a client certificate.",
        "If the key-value store has authentication enabled, it treats the client as the user NAME."
      },
      footer = {"", "Example:", "  trimaran cert client alice --days 30"})
  static final class Client extends IssueCommand {

    @Parameters(
        paramLabel = "NAME",
        description = "Name of the client, used for the files and as the common name.")
    String name = "";

    @Override
    void run(CertificateDirectory certificates) throws IOException {
      Credential.Paths files;
      try {
        files = certificates.issueClient(name, validity(days), force);
      } catch (FileAlreadyExistsException e) {
        throw exists(e, name);
      }
      Instant expiry = expiry(files.certificate());
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("name", name);
      data.put("expires", expiry.toString());
      data.put("certificate", files.certificate().toString());
      data.put("key", files.key().toString());
      data.put("ca", certificates.authority().toString());
      output()
          .result(
              data,
              out -> {
                out.println("issued the certificate of client " + name + ", valid until " + expiry);
                out.println("Give these files to the client. The options of trimaran are:");
                out.println("  --tls-cert " + files.certificate());
                out.println("  --tls-key " + files.key());
                out.println("  --tls-ca " + certificates.authority());
              });
    }
  }
}
