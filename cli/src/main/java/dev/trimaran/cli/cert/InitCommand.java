package dev.trimaran.cli.cert;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.pki.CertificateDirectory;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran cert init}. */
@Command(
    name = "init",
    description = {
      "Creates the two certificate authorities (CAs) of a cluster.",
      "The CA in ca.crt is for the client ports and their clients. The CA in peer-ca.crt is for the"
          + " connections between nodes, so that no client can act as a node. Each CA gets a key"
          + " and an empty revocation list. An existing CA is never replaced."
    },
    footer = {"", "Example:", "  trimaran cert init --dir /secure/certs"})
final class InitCommand extends DirectoryCommand {

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "3650",
      description = "Validity period of the CAs, in days (default: ${DEFAULT-VALUE}).")
  int days;

  @Override
  boolean needsAuthorities() {
    return false;
  }

  @Override
  void run(CertificateDirectory certificates) throws IOException {
    try {
      certificates.init(validity(days));
    } catch (FileAlreadyExistsException e) {
      throw TrimaranException.wrongState(
          "EXISTS",
          e.getFile() + " already exists, and replacing a CA would invalidate its certificates",
          "choose another directory with --dir, or add new CAs with: " + command("rotate-ca"));
    }
    Instant expiry = expiry(certificates.authority());
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("ca", certificates.authority().toString());
    data.put("peerCa", certificates.peerAuthority().toString());
    data.put("expires", expiry.toString());
    output()
        .result(
            data,
            out -> {
              out.println("created two CAs, valid until " + expiry);
              out.println("  for clients: " + certificates.authority());
              out.println("  for peers:   " + certificates.peerAuthority());
              out.println("Keep ca.key and peer-ca.key secret. No node or client needs them.");
              out.println("next: " + command("node NAME HOST..."));
            });
  }
}
