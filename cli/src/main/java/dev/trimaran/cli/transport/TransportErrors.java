package dev.trimaran.cli.transport;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Diagnoses TLS and protocol mismatches between client and server, which a retry cannot fix. */
public final class TransportErrors {

  private TransportErrors() {}

  /** Returns the error for a failed connection, or empty if the failure is not related to TLS. */
  public static Optional<CliError> of(String endpoints, Throwable failure) {
    Throwable root = root(failure);
    String text = String.valueOf(root.getMessage());
    return switch (root) {
      case CertPathBuilderException _ ->
          error(
              "UNTRUSTED",
              "the certificate of " + endpoints + " is not signed by a trusted authority",
              "pass a file with the CA certificate or the node's own certificate to --tls-ca");
      case CertificateExpiredException _ ->
          error(
              "EXPIRED",
              "the certificate of " + endpoints + " has expired: " + text,
              "restart the nodes with a new certificate");
      case CertificateException _ ->
          error(
              "OTHER_CERTIFICATE",
              "the certificate of " + endpoints + " is not valid for this address: " + text,
              "connect to an address listed in the certificate, or use a certificate that lists"
                  + " this address");
      case SSLException _ when text.contains("not an SSL/TLS") || text.contains("SSL message") ->
          error("NO_TLS", endpoints + " does not use TLS", "omit --tls and --tls-ca");
      case SSLException _ ->
          error(
              "TLS",
              "the TLS connection to " + endpoints + " failed: " + text,
              "check the node's log");
      case Throwable _ -> Optional.empty();
    };
  }

  /**
   * Returns whether the server accepted the connection and then closed it. A TLS server does this
   * when a client connects in plaintext.
   */
  public static boolean isHangUp(Throwable failure) {
    Throwable root = root(failure);
    return !(root instanceof ConnectException || root instanceof UnknownHostException);
  }

  /**
   * Returns whether a gRPC call reached a server that does not support HTTP/2 or the requested
   * service.
   */
  public static boolean isOtherProtocol(Throwable failure) {
    String text = String.valueOf(root(failure).getMessage());
    return text.contains("frame was not SETTINGS")
        || text.contains("Method not found: ")
        || text.contains("unknown service ");
  }

  /** Returns the root cause of a failure. */
  public static Throwable root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }

  private static Optional<CliError> error(String code, String message, String hint) {
    return Optional.of(new CliError(ExitCode.UNREACHABLE, code, message, hint));
  }
}
