package dev.trimaran.pki;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.Issuers;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The files of one CA in a {@link CertificateDirectory}. During a rotation the bundle contains
 * several CAs: the first one issues certificates, and the keys of the others are kept so that their
 * certificates can still be revoked.
 *
 * @param name the base name of the files
 */
record AuthorityFiles(Path directory, String name) {

  Path bundle() {
    return directory.resolve(name + ".crt");
  }

  Path key() {
    return directory.resolve(name + ".key");
  }

  Path revocations() {
    return directory.resolve(name + ".crl");
  }

  /** Returns the file of a replaced CA's certificate or key. */
  private Path previous(X509Certificate authority, String extension) {
    return directory.resolve("previous").resolve(serial(authority) + extension);
  }

  static String serial(X509Certificate certificate) {
    return certificate.getSerialNumber().toString(16);
  }

  List<X509Certificate> trusted() throws IOException {
    return PemFile.certificates(bundle());
  }

  CertificateAuthority issuing() throws IOException {
    return open(trusted().getFirst());
  }

  private CertificateAuthority open(X509Certificate authority) throws IOException {
    if (Files.exists(previous(authority, ".key"))) {
      return CertificateAuthority.read(previous(authority, ".crt"), previous(authority, ".key"));
    }
    if (!authority.equals(trusted().getFirst())) {
      throw new IOException(
          "the key of the CA %s is not in %s; use the tool that manages that CA"
              .formatted(authority.getSubjectX500Principal(), previous(authority, ".key")));
    }
    return CertificateAuthority.read(bundle(), key());
  }

  /**
   * Creates a CA that issues all further certificates. The bundle is written last, so after a crash
   * its first CA still has a key.
   */
  void add(String purpose, Duration validity) throws IOException {
    List<X509Certificate> trusted = new ArrayList<>();
    if (Files.exists(bundle())) {
      trusted.addAll(trusted());
      X509Certificate old = trusted.getFirst();
      Credential credential = open(old).credential();
      PemWriter.writeCertificates(previous(old, ".crt"), List.of(old));
      PemWriter.writeKey(previous(old, ".key"), credential.key());
    }
    // Verifiers select a CA and its CRL by name, so each CA needs a name of its own.
    String id = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    Instant now = Instant.now();
    CertificateAuthority authority =
        CertificateAuthority.create(
            "Trimaran " + purpose + " CA " + id,
            now.minus(CertificateRequest.BACKDATING),
            now.plus(validity));
    List<X509CRL> lists = lists();
    lists.addFirst(authority.revocationList());
    trusted.addFirst(authority.certificate());
    PemWriter.writeKey(key(), authority.credential().key());
    PemWriter.writeRevocationLists(revocations(), lists);
    PemWriter.writeCertificates(bundle(), trusted);
  }

  /** Removes the replaced CAs with their CRLs and keys, and returns them. */
  List<X509Certificate> dropPrevious() throws IOException {
    List<X509Certificate> kept = new ArrayList<>(trusted());
    List<X509Certificate> dropped = replaced();
    kept.removeAll(dropped);
    List<X509CRL> lists = lists();
    dropped.forEach(authority -> lists.removeIf(list -> isFrom(authority, list)));
    PemWriter.writeCertificates(bundle(), kept);
    if (!lists.isEmpty()) {
      PemWriter.writeRevocationLists(revocations(), lists);
    }
    for (X509Certificate authority : dropped) {
      DurableFiles.delete(previous(authority, ".key"));
      DurableFiles.delete(previous(authority, ".crt"));
    }
    return dropped;
  }

  /** Returns the CAs that a rotation has replaced and that are still trusted. */
  List<X509Certificate> replaced() throws IOException {
    return trusted().stream().skip(1).filter(each -> Files.exists(previous(each, ".key"))).toList();
  }

  /** Revokes those of the certificates that a CA of the bundle has issued, and returns them. */
  List<X509Certificate> revoke(List<X509Certificate> certificates) throws IOException {
    List<X509Certificate> revoked = new ArrayList<>();
    List<X509CRL> lists = lists();
    Instant now = Instant.now();
    for (X509Certificate authority : trusted()) {
      List<X509Certificate> issued =
          certificates.stream().filter(each -> Issuers.hasSigned(authority, each)).toList();
      if (issued.isEmpty()) {
        continue;
      }
      Map<BigInteger, Instant> entries = entries(authority, lists);
      issued.forEach(each -> entries.putIfAbsent(each.getSerialNumber(), now));
      lists.removeIf(list -> isFrom(authority, list));
      CertificateAuthority issuer = open(authority);
      // Nothing renews the CRL on a schedule, and OpenSSL rejects an expired one.
      lists.add(
          issuer.revocationList(
              entries, now.minus(CertificateRequest.BACKDATING), issuer.expiry()));
      revoked.addAll(issued);
    }
    if (!revoked.isEmpty()) {
      PemWriter.writeRevocationLists(revocations(), lists);
    }
    return revoked;
  }

  private Map<BigInteger, Instant> entries(X509Certificate authority, List<X509CRL> lists)
      throws IOException {
    Map<BigInteger, Instant> entries = new HashMap<>();
    for (X509CRL list : lists) {
      if (!isFrom(authority, list)) {
        continue;
      }
      try {
        list.verify(authority.getPublicKey());
      } catch (GeneralSecurityException e) {
        throw new IOException(
            "the CRL in " + revocations() + " has an invalid signature; restore it from a node", e);
      }
      if (list.getRevokedCertificates() != null) {
        for (X509CRLEntry entry : list.getRevokedCertificates()) {
          entries.put(entry.getSerialNumber(), entry.getRevocationDate().toInstant());
        }
      }
    }
    return entries;
  }

  List<X509CRL> lists() throws IOException {
    return new ArrayList<>(
        Files.exists(revocations()) ? PemFile.revocationLists(revocations()) : List.of());
  }

  private static boolean isFrom(X509Certificate authority, X509CRL list) {
    return list.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
  }
}
