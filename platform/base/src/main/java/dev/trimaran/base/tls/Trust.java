package dev.trimaran.base.tls;

import static dev.trimaran.base.tls.CertificateNames.printable;
import static dev.trimaran.base.tls.CertificateNames.quote;

import dev.trimaran.base.tls.TlsProblem.Kind;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Decides whether a certificate chain is trusted.
 *
 * @param source where the CAs come from, for messages
 * @param allowedNames a certificate must have one of these names, unless the list is empty
 */
record Trust(
    String source,
    List<X509Certificate> authorities,
    Optional<Revocations> revocations,
    List<String> allowedNames) {

  private static final int KEY_CERT_SIGN_BIT = 5;
  private static final String NAME_CONSTRAINTS = "2.5.29.30";

  /** Returns the CAs that the JVM trusts by default. */
  static List<X509Certificate> jvmAuthorities() throws IOException {
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the JVM's trust store: " + e.getMessage(), e);
    }
  }

  /** Verifies everything except the host name. */
  void verify(List<X509Certificate> chain, Side side, Instant now) throws Rejection {
    X509Certificate leaf = chain.getFirst();
    String name = describe(leaf, side);
    checkValidity(leaf, name, now);
    List<X509Certificate> path = path(chain, name, now);
    checkRevocation(path, name);
    checkUsage(path, side, name);
    // The opening words are etcd's, for which operators and their alerts search.
    checkAllowedName(leaf, side.noun + " certificate authentication failed: " + name);
  }

  void checkAllowedName(X509Certificate leaf, String name) throws Rejection {
    if (!allowedNames.isEmpty()
        && allowedNames.stream().noneMatch(allowed -> CertificateNames.has(leaf, allowed))) {
      throw new Rejection(
          Kind.NAME_NOT_ALLOWED,
          "%s has none of the allowed names (%s); use another certificate, or allow its name"
              .formatted(name, String.join(", ", allowedNames)));
    }
  }

  static String describe(X509Certificate certificate, Side side) {
    return "the " + side.noun + " certificate " + quote(certificate.getSubjectX500Principal());
  }

  static void checkValidity(X509Certificate certificate, String name, Instant now)
      throws Rejection {
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isAfter(end)) {
      throw new Rejection(Kind.EXPIRED, name + " expired at " + end + "; renew it");
    }
    if (now.isBefore(start)) {
      throw new Rejection(
          Kind.NOT_YET_VALID,
          name + " is not yet valid: it starts at " + start + "; check the clocks");
    }
  }

  static boolean isValidAt(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && !now.isAfter(certificate.getNotAfter().toInstant());
  }

  static void checkHost(X509Certificate certificate, String name, String host) throws Rejection {
    if (!CertificateNames.matchesHost(certificate, host)) {
      List<String> hosts = CertificateNames.hosts(certificate);
      throw new Rejection(
          Kind.WRONG_HOST,
          "%s is for the wrong host: it is valid for %s, not for %s; use an address that it names,"
                  .formatted(
                      name,
                      hosts.isEmpty() ? "no address" : printable(String.join(", ", hosts)),
                      host)
              + " or issue a certificate that includes this host");
    }
  }

  /**
   * Checks the extended key usage. The leaf's key usage is ignored, as in Go and therefore etcd,
   * because common recipes omit digitalSignature.
   */
  static void checkUsage(List<X509Certificate> path, Side side, String name) throws Rejection {
    for (int i = 0; i < path.size(); i++) {
      if (!side.isPermittedBy(path.get(i))) {
        throw new Rejection(
            Kind.MISSING_USAGE,
            "%s is missing the extended key usage %s; issue a certificate with that usage"
                .formatted(describe(path, i, name), side.usage));
      }
    }
  }

  void checkRevocation(List<X509Certificate> path, String name) throws Rejection {
    if (revocations.isEmpty()) {
      return;
    }
    for (int i = 0; i < path.size(); i++) {
      X509Certificate issuer = i + 1 < path.size() ? path.get(i + 1) : null;
      Optional<Instant> revoked = revocations.get().revokedAt(path.get(i), issuer);
      if (revoked.isPresent()) {
        throw new Rejection(
            Kind.REVOKED,
            "%s was revoked at %s (serial number %s in %s); issue a new certificate"
                .formatted(
                    describe(path, i, name),
                    revoked.get(),
                    path.get(i).getSerialNumber().toString(16),
                    revocations.get().file()));
      }
    }
  }

  /** Returns the validated path from the first certificate of a chain to its topmost known CA. */
  List<X509Certificate> path(List<X509Certificate> chain, String name, Instant now)
      throws Rejection {
    List<X509Certificate> path = new ArrayList<>();
    if (authorities.contains(chain.getFirst())) {
      path.add(chain.getFirst());
    } else {
      try {
        PKIXCertPathBuilderResult result = buildPath(chain, now);
        result.getCertPath().getCertificates().forEach(each -> path.add((X509Certificate) each));
        path.add(result.getTrustAnchor().getTrustedCert());
      } catch (GeneralSecurityException e) {
        throw diagnose(chain, name, now);
      }
      checkNameConstraints(path.getLast(), chain.getFirst(), name);
    }
    // The path ends at the first CA of the bundle, which a higher CA may have revoked.
    return withIssuers(path, chain);
  }

  private PKIXCertPathBuilderResult buildPath(List<X509Certificate> chain, Instant now)
      throws GeneralSecurityException {
    // PKIX takes an anchor on trust, even if it has expired or is not a CA.
    Set<TrustAnchor> anchors = new HashSet<>();
    for (X509Certificate authority : authorities) {
      if (isValidAt(authority, now) && isAuthority(authority)) {
        anchors.add(new TrustAnchor(authority, null));
      }
    }
    X509CertSelector target = new X509CertSelector();
    target.setCertificate(chain.getFirst());
    PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
    parameters.setDate(Date.from(now));
    parameters.setRevocationEnabled(false); // PKIX would demand a current CRL from every CA.
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
    return (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
  }

  /** PKIX enforces the name constraints of intermediate CAs, but ignores those of the anchor. */
  private static void checkNameConstraints(
      X509Certificate anchor, X509Certificate leaf, String name) throws Rejection {
    byte[] extension = anchor.getExtensionValue(NAME_CONSTRAINTS);
    if (extension == null) {
      return;
    }
    int headerBytes = extension[1] < 0 ? 2 + (extension[1] & 0x7F) : 2;
    X509CertSelector selector = new X509CertSelector();
    boolean permitted;
    try {
      selector.setNameConstraints(Arrays.copyOfRange(extension, headerBytes, extension.length));
      permitted = selector.match(leaf);
    } catch (IOException e) {
      permitted = false;
    }
    if (!permitted) {
      throw new Rejection(
          Kind.NAME_NOT_ALLOWED,
          "%s violates the name constraints of its CA %s; issue it for a permitted name"
              .formatted(name, quote(anchor.getSubjectX500Principal())));
    }
  }

  /** Finds out why there is no valid path, which the JDK's path builder does not report. */
  private Rejection diagnose(List<X509Certificate> chain, String name, Instant now)
      throws Rejection {
    List<X509Certificate> path = withIssuers(chain.subList(0, 1), chain);
    if (path.stream().noneMatch(authorities::contains)) {
      X500Principal issuer = path.getLast().getIssuerX500Principal();
      boolean namesake =
          authorities.stream().anyMatch(each -> each.getSubjectX500Principal().equals(issuer));
      return new Rejection(
          Kind.UNKNOWN_CA,
          "%s is signed by an unknown CA, %s, %s %s; use a certificate of a trusted CA, or trust"
                  .formatted(
                      name,
                      quote(issuer),
                      namesake
                          ? "whose key differs from the CA of that name in"
                          : "which is not in",
                      source)
              + " this CA");
    }
    for (int i = 1; i < path.size(); i++) {
      checkValidity(path.get(i), describe(path, i, name), now);
      if (!isAuthority(path.get(i))) {
        return new Rejection(
            Kind.MISSING_USAGE,
            describe(path, i, name)
                + " may not sign certificates: it is missing CA:TRUE or the key usage keyCertSign");
      }
    }
    return new Rejection(
        Kind.OTHER,
        name
            + " has a weak key or signature algorithm, has an unknown critical extension, or"
            + " violates a constraint of its CA; examine it with: openssl verify");
  }

  /** Appends the issuers of the last certificate, as far as the CAs or the chain contain them. */
  List<X509Certificate> withIssuers(List<X509Certificate> start, List<X509Certificate> chain) {
    List<X509Certificate> path = new ArrayList<>(start);
    while (!Issuers.hasIssued(path.getLast(), path.getLast())) {
      Optional<X509Certificate> issuer =
          Stream.concat(authorities.stream(), chain.stream())
              .filter(each -> !path.contains(each) && Issuers.hasIssued(each, path.getLast()))
              .findFirst();
      if (issuer.isEmpty()) {
        break;
      }
      path.add(issuer.get());
    }
    return path;
  }

  /** Version 1 certificates have no extensions, so they cannot declare that they are CAs. */
  private static boolean isAuthority(X509Certificate certificate) {
    boolean[] usage = certificate.getKeyUsage();
    return certificate.getVersion() < 3
        || (certificate.getBasicConstraints() >= 0 && (usage == null || usage[KEY_CERT_SIGN_BIT]));
  }

  private static String describe(List<X509Certificate> path, int index, String name) {
    return index == 0
        ? name
        : "the CA " + quote(path.get(index).getSubjectX500Principal()) + " of " + name;
  }
}
