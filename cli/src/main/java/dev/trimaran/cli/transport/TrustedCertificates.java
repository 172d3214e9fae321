package dev.trimaran.cli.transport;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Reads trusted certificates from a PEM file. Other entries, such as a private key, are ignored.
 */
public final class TrustedCertificates {

  private TrustedCertificates() {}

  /** Returns a TLS context that trusts only the certificates in the file. */
  public static SSLContext context(Path file) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trustManagers(file), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not support TLS", e);
    }
  }

  static TrustManager[] trustManagers(Path file) {
    try {
      return PemFile.authorities(file);
    } catch (IOException e) {
      throw new CliError(
          ExitCode.USAGE,
          "BAD_AUTHORITY",
          String.valueOf(e.getMessage()),
          "--tls-ca must name a PEM file that contains certificates");
    }
  }
}
