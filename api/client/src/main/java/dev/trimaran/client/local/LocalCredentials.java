package dev.trimaran.client.local;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The certificates and passwords with which the CLI connects to a local cluster that {@code
 * trimaran up --secure} created.
 *
 * <p>Every port of such a cluster requires TLS and a client certificate. The certificate's common
 * name is {@link #KV_USER}, so the key-value store needs no password from the CLI. The event store,
 * the cache and the dashboard need their passwords in addition to the certificate.
 */
public final class LocalCredentials {

  /** The key-value user that the client certificate names. */
  public static final String KV_USER = "root";

  /** The event store user that {@link Password#EVENTS} belongs to. */
  public static final String EVENTS_USER = "admin";

  /** The passwords of a secure cluster. Each is in a file of its own. */
  public enum Password {
    /** The password of the key-value user {@code root}. */
    KV("kv-root"),
    /** The password of the event store user {@code admin}. */
    EVENTS("events-admin"),
    /** The password of the event store user {@code ops}. */
    EVENTS_OPS("events-ops"),
    /** The password of the cache's default user. */
    CACHE("cache"),
    /** The dashboard's password. */
    DASHBOARD("dashboard");

    private final String fileName;

    Password(String fileName) {
      this.fileName = fileName;
    }
  }

  private final Path directory;

  public LocalCredentials(Path directory) {
    this.directory = directory;
  }

  /**
   * Returns the credentials of the cluster in a directory, or empty if the directory contains no
   * cluster or a cluster that was created without {@code --secure}.
   */
  public static Optional<LocalCredentials> in(Path directory) {
    return new ClusterFiles(directory).credentials();
  }

  public Path certificates() {
    return directory.resolve("certs");
  }

  public Path passwords() {
    return directory.resolve("passwords");
  }

  /** Returns the PEM file of the CA that signed the certificates of the nodes' client ports. */
  public Path authority() {
    return certificates().resolve("ca.crt");
  }

  /** Returns the PEM file of the client certificate. */
  public Path certificate() {
    return certificates().resolve("root.crt");
  }

  /** Returns the PEM file of the client certificate's private key. */
  public Path key() {
    return certificates().resolve("root.key");
  }

  /**
   * Returns the client certificate without a login.
   *
   * @throws TrimaranException if the certificate has expired
   */
  public Credentials certificateOnly() {
    requireUnexpired();
    return Credentials.NONE.withTrusted(authority()).withCertificate(certificate(), key());
  }

  /** Returns the client certificate, and the login that a system needs in addition. */
  Credentials credentials(Service service) {
    return switch (service) {
      case KV -> certificateOnly();
      case CACHE -> certificateOnly().withLogin("", read(Password.CACHE));
      case EVENTS -> certificateOnly().withLogin(EVENTS_USER, line(Password.EVENTS));
    };
  }

  /** A failed handshake would name the cause, but not the remedy that a local cluster has. */
  private void requireUnexpired() {
    String problem;
    try {
      Instant expiry = PemFile.certificates(certificate()).getFirst().getNotAfter().toInstant();
      if (expiry.isAfter(Instant.now())) {
        return;
      }
      problem = "the certificate " + certificate() + " expired at " + expiry;
    } catch (IOException e) {
      problem = Failures.describe(e);
    }
    throw TrimaranException.denied(
        "BAD_CERTIFICATES",
        problem,
        "renew the cluster's certificates, as the user who created it, with: trimaran up "
            + new ClusterFiles(directory).dirOption());
  }

  /** Returns the file whose first line is the password. */
  public Path file(Password password) {
    return passwords().resolve(password.fileName);
  }

  /**
   * Reads a password.
   *
   * @throws TrimaranException if the file cannot be read
   */
  public String read(Password password) {
    return line(password).strip();
  }

  /** Returns a password with any white space around it, which a stored password may include. */
  public String line(Password password) {
    try {
      return TextInput.passwordLine(file(password));
    } catch (IOException e) {
      throw TrimaranException.failed(
              "NO_PASSWORD",
              "cannot read the password in " + file(password) + ": " + Failures.reason(e),
              "")
          .withHint(Phrase.RUN_AS_OWNER);
    }
  }
}
