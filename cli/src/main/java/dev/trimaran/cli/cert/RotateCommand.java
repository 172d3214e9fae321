package dev.trimaran.cli.cert;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.pki.CertificateDirectory;
import dev.trimaran.pki.CertificateDirectory.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran cert rotate-ca}. */
@Command(
    name = "rotate-ca",
    description = {
      "Replaces both CAs without downtime, in three steps.",
      "First, rotate-ca adds a new CA to ca.crt and peer-ca.crt. Second, renew --all issues new"
          + " certificates. Third, rotate-ca --finish removes the old CAs. After each step, copy"
          + " the changed files to all nodes and clients, and wait until they have loaded them."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran cert rotate-ca",
      "  trimaran cert renew --all",
      "  trimaran cert rotate-ca --finish"
    })
final class RotateCommand extends DirectoryCommand {

  private static final int DEFAULT_DAYS = 3650;

  @Option(
      names = "--finish",
      description =
          "Remove the old CAs and delete their keys. Every certificate must have been"
              + " renewed or revoked.")
  boolean finish;

  @Option(
      names = "--days",
      paramLabel = "N",
      description = "Validity period of the new CAs, in days (default: " + DEFAULT_DAYS + ").")
  @Nullable Integer days;

  @Override
  void run(CertificateDirectory certificates) throws IOException {
    if (finish) {
      finish(certificates);
    } else {
      start(certificates);
    }
    List<String> changed =
        Stream.of(
                certificates.authority(),
                certificates.revocations(),
                certificates.peerAuthority(),
                certificates.peerRevocations())
            .map(Path::toString)
            .toList();
    output()
        .result(
            Map.of("changed", changed),
            out -> {
              out.println(
                  finish ? "removed the old CAs" : "added new CAs; the old CAs remain trusted");
              out.println("Copy these files to every node, and ca.crt to every client:");
              changed.forEach(file -> out.println("  " + file));
              if (!finish) {
                out.println(
                    "next, once all of them have loaded the files: " + command("renew --all"));
              }
            });
  }

  private void start(CertificateDirectory certificates) throws IOException {
    Duration validity = validity(days == null ? DEFAULT_DAYS : days);
    if (certificates.isRotating()) {
      throw TrimaranException.wrongState(
          "ROTATING",
          "the previous rotation of the CAs in " + directory + " is not finished",
          command("renew --all") + ", and then " + command("rotate-ca --finish"));
    }
    certificates.startRotation(validity);
  }

  private void finish(CertificateDirectory certificates) throws IOException {
    if (days != null) {
      throw usage("--days has no effect with --finish, which creates no CA");
    }
    if (!certificates.isRotating()) {
      throw TrimaranException.wrongState(
          "NOT_ROTATING",
          "there is no old CA to remove in " + directory,
          "start a rotation with: " + command("rotate-ca"));
    }
    List<String> pending =
        certificates.entries().stream()
            .filter(entry -> entry.status() == Status.OLD_CA)
            .filter(entry -> entry.certificate().getBasicConstraints() < 0)
            .map(entry -> entry.file().toString())
            .toList();
    if (!pending.isEmpty()) {
      throw TrimaranException.wrongState(
          "NOT_RENEWED",
          "these certificates are from an old CA and would stop working: "
              + String.join(", ", pending),
          "revoke them, or replace them with: " + command("renew --all"));
    }
    certificates.finishRotation();
  }
}
