package dev.trimaran.cli.connection;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.CredentialsFile;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * The credentials file and the TLS options, which all subcommands share. Each TLS option enables
 * TLS.
 */
public final class TlsOptions {

  @Option(
      names = "--credentials",
      paramLabel = "FILE",
      description =
          "File with the TLS settings and the users and passwords of all systems, one 'name"
              + " = value' per line. Other options override it.")
  @Nullable Path credentialsFile;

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

  /** Read on first use, and only once, because the file may be a pipe. */
  private @Nullable Map<Service, Credentials> saved;

  /** Descriptions of the suspicious values in the credentials file. */
  private final List<String> doubts = new ArrayList<>();

  /** Turns a denied request into invalid input, if the credentials file probably caused it. */
  public static TrimaranException explain(TrimaranException failure, CommandSpec command) {
    OptionSpec option = command.findOption("--credentials");
    if (failure instanceof TrimaranException.Denied
        && option != null
        && ownerOf(option) instanceof TlsOptions options
        && !options.doubts.isEmpty()) {
      return TrimaranException.invalid(
          "BAD_CREDENTIALS", failure.message(), String.join("; ", options.doubts));
    }
    return failure;
  }

  private static Object ownerOf(OptionSpec option) {
    try {
      return option.scope().<Object>get();
    } catch (Exception e) {
      throw new IllegalStateException("cannot find the object of " + option.longestName(), e);
    }
  }

  /** Returns a system's entries in the credentials file. */
  Credentials saved(Service service) {
    return saved().getOrDefault(service, Credentials.NONE);
  }

  private Map<Service, Credentials> saved() {
    if (saved == null) {
      saved =
          credentialsFile == null ? Map.of() : CredentialsFile.read(credentialsFile, doubts::add);
    }
    return saved;
  }

  /** Returns a copy with the additional options of one system, whose CA takes precedence. */
  TlsOptions with(boolean systemUsesTls, @Nullable Path systemAuthority) {
    TlsOptions copy = new TlsOptions();
    copy.isRequested = isRequested || systemUsesTls;
    copy.authority = systemAuthority == null ? authority : systemAuthority;
    copy.certificate = certificate;
    copy.key = key;
    copy.saved = saved();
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
