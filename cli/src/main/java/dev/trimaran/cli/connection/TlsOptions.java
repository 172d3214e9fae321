package dev.trimaran.cli.connection;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.client.failure.TrimaranException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The TLS options that all subcommands share. Each of the options enables TLS. */
public final class TlsOptions {

  @Option(
      names = "--tls",
      description =
          "Connect with TLS, trusting the JVM's default certificate authorities unless a CA is"
              + " given. A local cluster needs no TLS options.")
  boolean isRequested;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description =
          "Connect with TLS, trusting only the CA or node certificates in this PEM file (default:"
              + " $TRIMARAN_CLIENT_TLS_CA).")
  @Nullable Path authority;

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description =
          "Connect with TLS, presenting the client certificate in this PEM file (default:"
              + " $TRIMARAN_CLIENT_TLS_CERT).")
  @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description =
          "PEM file with the private key of --tls-cert (default: $TRIMARAN_CLIENT_TLS_KEY).")
  @Nullable Path key;

  @Option(
      names = "--tls-crl",
      paramLabel = "FILE",
      description =
          "Connect with TLS, rejecting nodes whose certificates are in this revocation list"
              + " (default: $TRIMARAN_CLIENT_TLS_CRL).")
  @Nullable Path revocationList;

  /** Returns a copy with the additional options of one system, whose CA takes precedence. */
  TlsOptions with(boolean systemUsesTls, @Nullable Path systemAuthority) {
    TlsOptions copy = new TlsOptions();
    copy.isRequested = isRequested || systemUsesTls;
    copy.authority = systemAuthority == null ? authority : systemAuthority;
    copy.certificate = certificate;
    copy.key = key;
    copy.revocationList = revocationList;
    return copy;
  }

  /** Returns whether any TLS option was given. */
  boolean isGiven() {
    return isRequested
        || authority != null
        || certificate != null
        || key != null
        || revocationList != null;
  }

  ClientTls files() {
    return new ClientTls(
        Optional.ofNullable(authority),
        identity(certificate, key, "--tls-cert and --tls-key"),
        Optional.ofNullable(revocationList));
  }

  /**
   * Pairs a certificate with its key.
   *
   * @param names the options or variables that the files come from
   * @throws TrimaranException if only one of the files is given
   */
  static Optional<Identity> identity(@Nullable Path certificate, @Nullable Path key, String names) {
    if (certificate != null && key != null) {
      return Optional.of(new Identity(certificate, key));
    }
    if (certificate != null || key != null) {
      throw TrimaranException.usage(
          "a client certificate and its private key must be given together",
          "specify both " + names);
    }
    return Optional.empty();
  }
}
