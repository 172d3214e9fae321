package dev.trimaran.cli.cert;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.pki.CertificateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran cert renew}. */
@Command(
    name = "renew",
    description = {
      "Replaces the keys and certificates of nodes and clients.",
      "The new certificates have the same names and hosts. The old certificates stay valid until"
          + " they expire or are revoked."
    },
    footer = {"", "Examples:", "  trimaran cert renew n1 alice", "  trimaran cert renew --all"})
final class RenewCommand extends DirectoryCommand {

  @Parameters(paramLabel = "NAME", description = "Nodes and clients to renew.")
  List<String> names = new ArrayList<>();

  @Option(names = "--all", description = "Renew every node and client that is not revoked.")
  boolean all;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "Validity period, in days (default: ${DEFAULT-VALUE}).")
  int days;

  @Override
  void run(CertificateDirectory certificates) throws IOException {
    if (all != names.isEmpty()) {
      throw usage("give either the names to renew or --all");
    }
    Duration validity = validity(days);
    List<String> selected = all ? certificates.names() : names.stream().distinct().toList();
    for (String name : selected) {
      if (!Files.exists(certificates.credential(name).certificate())) {
        throw TrimaranException.wrongState(
            "NOT_FOUND",
            "there is no certificate named '" + name + "' in " + directory,
            command("show"));
      }
    }
    Map<String, String> expiries = new LinkedHashMap<>();
    for (String name : selected) {
      certificates.renew(name, validity);
      expiries.put(name, expiry(certificates.credential(name).certificate()).toString());
    }
    output()
        .result(
            Map.of("renewed", expiries),
            out -> {
              expiries.forEach(
                  (name, end) -> out.println("renewed " + name + ", valid until " + end));
              out.println(
                  expiries.isEmpty()
                      ? "there is no certificate to renew"
                      : "Copy the new .crt and .key files over the old ones. Nodes need no restart.");
            });
  }
}
