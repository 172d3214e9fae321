package dev.trimaran.server.tls;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A self-signed certificate in the data directory, for {@code --auto-tls} and {@code
 * --peer-auto-tls}. It is kept across restarts, so that clients can pin it.
 *
 * @param name the name of the two files, without their extensions
 * @param hosts the hosts for which the certificate must be valid
 */
record SelfSigned(Path directory, String name, List<String> hosts, int years) {

  /** The certificate is replaced once it is valid for less than this time. */
  static final Duration RENEWAL_MARGIN = Duration.ofDays(30);

  Identity files() {
    return new Identity(directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
  }

  /** Creates the certificate, unless the files contain a usable one. */
  void ensure(Instant now) throws IOException {
    if (isUsable(now)) {
      return;
    }
    try {
      CertificateRequest request =
          CertificateRequest.node("trimaran", hosts.toArray(String[]::new))
              .valid(
                  now.minus(CertificateRequest.BACKDATING),
                  now.plus(CertificateRequest.DEFAULT_VALIDITY.multipliedBy(years)));
      DurableFiles.createPublicDirectories(directory);
      Credential.selfSigned(request).write(files().certificate(), files().key());
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(
          "cannot create a self-signed certificate in %s: %s".formatted(directory, e), e);
    }
  }

  private boolean isUsable(Instant now) {
    try {
      X509Certificate old = Credential.read(files().certificate(), files().key()).certificate();
      return old.getNotBefore().toInstant().isBefore(now)
          && old.getNotAfter().toInstant().isAfter(now.plus(RENEWAL_MARGIN))
          && hosts.stream().allMatch(host -> CertificateNames.matchesHost(old, host));
    } catch (IOException e) {
      return false; // The files do not exist yet, or a crash left a key without its certificate.
    }
  }
}
