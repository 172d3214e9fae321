package dev.trimaran.base.tls;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.file.PemFile.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The content of all files at one moment.
 *
 * @param context the JDK context, whose sessions belong to this generation only
 */
record Generation(
    Sources sources,
    String fingerprint,
    Optional<Identity> server,
    Optional<Identity> client,
    Trust trust,
    SSLContext context) {

  /** One check of a certificate. */
  private interface Check {
    void run() throws Rejection;
  }

  static Generation load(Sources sources, KeyManager keys, TrustManager verifier)
      throws IOException {
    String fingerprint = sources.fingerprint();
    Optional<Identity> server = read(sources.identity());
    Optional<Identity> client = sources.dialling().isEmpty() ? server : read(sources.dialling());
    TlsKeys given = sources.inMemory();
    if (given.identity().isPresent()) {
      client = Optional.of(new Identity(given.identity().get().getPrivateKey(), given.chain()));
    }
    Trust trust = readTrust(sources, given.trusted());
    if (!fingerprint.equals(sources.fingerprint())) {
      throw new IOException("the TLS files changed while they were being read; try again");
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[] {verifier}, null);
      return new Generation(sources, fingerprint, server, client, trust, context);
    } catch (GeneralSecurityException e) {
      throw new IOException("this JVM does not support TLS: " + e.getMessage(), e);
    }
  }

  private static Optional<Identity> read(Optional<Sources.KeyFiles> files) throws IOException {
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(PemFile.identity(files.get().certificate(), files.get().key()));
  }

  private static Trust readTrust(Sources sources, List<X509Certificate> given) throws IOException {
    Optional<Path> file = sources.authorities();
    List<X509Certificate> authorities = List.of();
    String source = file.map(Path::toString).orElse("the JVM's trust store");
    if (!given.isEmpty()) {
      authorities = given;
      source = "the configured trust store";
    } else if (file.isPresent()) {
      authorities = List.copyOf(PemFile.certificates(file.get()));
    } else if (sources.verifies()) {
      authorities = Trust.jvmAuthorities();
    }
    Optional<Revocations> revocations = Optional.empty();
    if (sources.revocations().isPresent()) {
      revocations = Optional.of(Revocations.read(sources.revocations().get(), authorities));
    }
    return new Trust(source, authorities, revocations, sources.allowedNames());
  }

  Optional<Identity> identity(Side side) {
    return side == Side.SERVER ? server : client;
  }

  /** Returns the CAs of the CA file. The JVM's default CAs never vouch for a client. */
  List<X509Certificate> configuredAuthorities() {
    return sources.authorities().isPresent() ? trust.authorities() : List.of();
  }

  /** Verifies the other side's certificate chain, except for the host name. */
  void verify(List<X509Certificate> chain, Side side, Instant now) throws Rejection {
    if (!sources.verifies()) {
      return;
    }
    if (side == Side.CLIENT && sources.authorities().isEmpty()) {
      throw new Rejection(
          TlsProblem.Kind.UNKNOWN_CA,
          Trust.describe(chain.getFirst(), side)
              + " is signed by an unknown CA, because no CA is configured; set a CA file");
    }
    trust.verify(chain, side, now);
  }

  /**
   * Returns the problems that the other side would find in this side's certificate.
   *
   * @param sameTrust whether the other side has the same CAs and allowed names as this side
   */
  List<TlsProblem> checkOwn(Side side, Collection<String> hosts, boolean sameTrust, Instant now) {
    if (identity(side).isEmpty()) {
      return List.of();
    }
    List<X509Certificate> chain = identity(side).get().chain();
    X509Certificate leaf = chain.getFirst();
    String name = sources.certificateName(side);
    List<Check> checks = new ArrayList<>();
    checks.add(() -> Trust.checkValidity(leaf, name, now));
    checks.add(() -> Trust.checkUsage(List.of(leaf), side, name));
    checks.add(() -> trust.checkRevocation(trust.withIssuers(List.of(leaf), chain), name));
    hosts.forEach(host -> checks.add(() -> Trust.checkHost(leaf, name, host)));
    if (sameTrust && sources.authorities().isPresent()) {
      checks.add(() -> trust.checkAllowedName(leaf, name));
      if (Trust.isValidAt(leaf, now)) {
        checks.add(() -> trust.path(chain, name, now));
      }
    }
    Set<TlsProblem> problems = new LinkedHashSet<>();
    for (Check check : checks) {
      try {
        check.run();
      } catch (Rejection e) {
        problems.add(e.problem());
      }
    }
    return List.copyOf(problems);
  }

  /** Prevents a reload from replacing a working certificate with one that is not valid now. */
  void checkCanReplace(Generation previous, Instant now) throws IOException {
    for (Side side : Side.values()) {
      Optional<X509Certificate> old = previous.identity(side).map(own -> own.chain().getFirst());
      if (old.isPresent() && Trust.isValidAt(old.get(), now)) {
        String name = sources.certificateName(side);
        try {
          Trust.checkValidity(identity(side).orElseThrow().chain().getFirst(), name, now);
        } catch (Rejection e) {
          throw new IOException(e.getMessage(), e);
        }
      }
    }
  }
}
