package dev.trimaran.cli.transport;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Reads whom to trust; what else is in the file, such as a private key, is passed over. */
public final class Authorities {

  private Authorities() {}

  /** TLS that trusts the certificates in a file alone. */
  public static SSLContext context(Path file) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, of(file), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not support TLS", e);
    }
  }

  static TrustManager[] of(Path file) {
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
