package dev.trimaran.cli.cert;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.pki.CertificateDirectory;
import dev.trimaran.pki.CertificateDirectory.Status;
import java.io.IOException;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran cert revoke}. */
@Command(
    name = "revoke",
    description = {
      "Revokes the certificates of a node or client.",
      "Adds them to the revocation lists ca.crl and peer-ca.crl. A node that reads those files"
          + " rejects the certificates and closes their connections. This cannot be undone."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran cert revoke alice",
      "  trimaran cert revoke --serial 4a3cf9f9dcc21a01b4a0efaef7546aae"
    })
final class RevokeCommand extends DirectoryCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "Revoke every certificate issued for this name so far, including replaced ones.")
  @Nullable String name;

  @Option(
      names = "--serial",
      paramLabel = "HEX",
      description = "Revoke only the certificate with this hexadecimal serial number.")
  @Nullable String serial;

  @Override
  void run(CertificateDirectory certificates) throws IOException {
    List<X509Certificate> revoked;
    if (name != null && serial == null) {
      revoked = certificates.revoke(name);
    } else if (serial != null && name == null) {
      revoked = certificates.revoke(parseSerial(serial));
    } else {
      throw usage("give either the name to revoke or --serial");
    }
    if (revoked.isEmpty()) {
      throw TrimaranException.wrongState(
          "NOT_FOUND",
          "the CAs in %s have issued no certificate with the %s"
              .formatted(
                  directory, name != null ? "name '" + name + "'" : "serial number " + serial),
          command("show"));
    }
    List<Map<String, Object>> data =
        revoked.stream().map(each -> ShowCommand.describe(each, Status.REVOKED)).toList();
    output()
        .result(
            Map.of("revoked", data),
            out -> {
              data.forEach(each ->
                  out.println(
                      "revoked " + each.get("name") + ", serial number " + each.get("serial")));
              out.println(
                  "Copy %s and %s to every node that does not read them from here."
                      .formatted(certificates.revocations(), certificates.peerRevocations()));
            });
  }

  /** Accepts the forms that OpenSSL prints. */
  private static BigInteger parseSerial(String text) {
    String digits = text.strip().replaceFirst("^(0x|serial=)", "").replace(":", "");
    if (!digits.matches("\\p{XDigit}+")) {
      throw usage("--serial must be a hexadecimal number, but is '" + text + "'");
    }
    return new BigInteger(digits, 16);
  }
}
