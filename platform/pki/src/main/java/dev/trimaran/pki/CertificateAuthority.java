package dev.trimaran.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A certificate authority (CA) that issues P-256 certificates and revocation lists. Immutable.
 *
 * {@snippet :
 * CertificateAuthority ca = CertificateAuthority.create("example CA");
 * Credential node = ca.issue(CertificateRequest.node("n1", "localhost", "127.0.0.1"));
 * Tls tls = node.write(directory, "n1").tls().trust(ca.writeCertificate(caFile)).load();
 * }
 *
 * @param credential the CA's own key and certificate
 */
public record CertificateAuthority(Credential credential) {

  /** The default validity period of a CA. */
  public static final Duration DEFAULT_VALIDITY = Duration.ofDays(3650);

  /** Creates a root CA that is valid from now for ten years. */
  public static CertificateAuthority create(String name) {
    Instant now = Instant.now();
    return create(name, now.minus(CertificateRequest.BACKDATING), now.plus(DEFAULT_VALIDITY));
  }

  /** Creates a root CA with the given validity period. */
  public static CertificateAuthority create(String name, Instant notBefore, Instant notAfter) {
    KeyPair keys = Signing.newKeys();
    X509Certificate certificate = Signing.authority(request(name, notBefore, notAfter), keys, null);
    return new CertificateAuthority(new Credential(keys.getPrivate(), List.of(certificate)));
  }

  /** Reads a CA from PEM files. The key must belong to the first certificate. */
  public static CertificateAuthority read(Path certificate, Path key) throws IOException {
    Credential credential = Credential.read(certificate, key);
    if (credential.certificate().getBasicConstraints() < 0) {
      throw new IOException(
          "the first certificate in " + certificate + " is not a CA; use the CA's certificate");
    }
    return new CertificateAuthority(credential);
  }

  public X509Certificate certificate() {
    return credential.certificate();
  }

  /** Creates a key and a certificate for it. */
  public Credential issue(CertificateRequest request) {
    KeyPair keys = Signing.newKeys();
    return withIssuers(keys, Signing.leaf(request, keys, credential));
  }

  /** Creates an intermediate CA with the same validity period as this CA. */
  public CertificateAuthority intermediate(String name) {
    KeyPair keys = Signing.newKeys();
    CertificateRequest request = request(name, certificate().getNotBefore().toInstant(), expiry());
    return new CertificateAuthority(
        withIssuers(keys, Signing.authority(request, keys, credential)));
  }

  public Instant expiry() {
    return certificate().getNotAfter().toInstant();
  }

  /**
   * Issues a CRL.
   *
   * @param revoked the serial number and revocation time of every revoked certificate
   */
  public X509CRL revocationList(Map<BigInteger, Instant> revoked, Instant now, Instant nextUpdate) {
    return Signing.revocationList(credential, revoked, now, nextUpdate);
  }

  /** Issues a CRL that revokes exactly these certificates and lasts as long as this CA. */
  public X509CRL revocationList(X509Certificate... revoked) {
    Instant start = Instant.now().minus(CertificateRequest.BACKDATING);
    Map<BigInteger, Instant> entries = new HashMap<>();
    for (X509Certificate certificate : revoked) {
      entries.put(certificate.getSerialNumber(), start);
    }
    return revocationList(entries, start, expiry());
  }

  /** Writes this CA's certificate, without its key, and returns the file. */
  public Path writeCertificate(Path file) throws IOException {
    return PemWriter.writeCertificates(file, List.of(certificate()));
  }

  /** Writes a CRL that revokes exactly these certificates, and returns the file. */
  public Path writeRevocationList(Path file, X509Certificate... revoked) throws IOException {
    return PemWriter.writeRevocationLists(file, List.of(revocationList(revoked)));
  }

  private static CertificateRequest request(String name, Instant notBefore, Instant notAfter) {
    return new CertificateRequest(name, List.of(), Usage.SERVER_AND_CLIENT, notBefore, notAfter);
  }

  /** A chain omits the root CA, which the other side must already have. */
  private Credential withIssuers(KeyPair keys, X509Certificate certificate) {
    List<X509Certificate> chain = new ArrayList<>(List.of(certificate));
    for (X509Certificate issuer : credential.chain()) {
      if (!issuer.getSubjectX500Principal().equals(issuer.getIssuerX500Principal())) {
        chain.add(issuer);
      }
    }
    return new Credential(keys.getPrivate(), chain);
  }
}
