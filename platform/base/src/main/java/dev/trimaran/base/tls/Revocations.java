package dev.trimaran.base.tls;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.TlsProblem.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The certificate revocation lists (CRLs) of one file. */
record Revocations(Path file, List<X509CRL> lists) {

  private static final String AUTHORITY_KEY_ID = "2.5.29.35";
  private static final String SUBJECT_KEY_ID = "2.5.29.14";

  /** The length of the two octet string headers before a subject key identifier. */
  private static final int KEY_ID_OFFSET = 4;

  /**
   * Reads the file and verifies the signature of each list whose issuer is among the CAs. A list of
   * another issuer is no error: the issuer may be an intermediate CA that only the other side
   * sends, or a CA that has just been removed, and the removal must take effect.
   */
  static Revocations read(Path file, List<X509Certificate> authorities) throws IOException {
    List<X509CRL> lists = PemFile.revocationLists(file);
    for (X509CRL list : lists) {
      List<X509Certificate> issuers = issuers(list, authorities);
      if (!issuers.isEmpty() && issuers.stream().noneMatch(issuer -> isSigned(list, issuer))) {
        throw new IOException(
            "the CRL in %s does not have a valid signature of the CA %s; get a new CRL from that CA"
                .formatted(file, CertificateNames.quote(list.getIssuerX500Principal())));
      }
    }
    return new Revocations(file, lists);
  }

  /**
   * Returns when a certificate was revoked, if it was.
   *
   * @param issuer the certificate's issuer, or null if it is not known
   */
  Optional<Instant> revokedAt(X509Certificate certificate, @Nullable X509Certificate issuer) {
    for (X509CRL list : lists) {
      X509CRLEntry entry = list.getRevokedCertificate(certificate);
      if (entry != null && (issuer == null || namesIssuer(list, issuer))) {
        return Optional.of(entry.getRevocationDate().toInstant());
      }
    }
    return Optional.empty();
  }

  List<TlsProblem> warnings(List<X509Certificate> authorities, Instant now) {
    List<TlsProblem> warnings = new ArrayList<>();
    for (X509CRL list : lists) {
      String name =
          "the CRL of %s in %s"
              .formatted(CertificateNames.quote(list.getIssuerX500Principal()), file);
      Date due = list.getNextUpdate();
      if (issuers(list, authorities).isEmpty()) {
        String advice =
            " is not from a CA in the CA file, so its signature cannot be verified; add that CA"
                + " or remove the CRL";
        warnings.add(new TlsProblem(Kind.CRL, name + advice));
      } else if (due != null && due.toInstant().isBefore(now)) {
        String advice = "; it remains in force, but may lack recent revocations, so get a new CRL";
        warnings.add(new TlsProblem(Kind.CRL, name + " expired at " + due.toInstant() + advice));
      }
    }
    return warnings;
  }

  private static List<X509Certificate> issuers(X509CRL list, List<X509Certificate> authorities) {
    return authorities.stream().filter(authority -> namesIssuer(list, authority)).toList();
  }

  /** Compares key identifiers too, because an old and a new CA often have the same name. */
  private static boolean namesIssuer(X509CRL list, X509Certificate issuer) {
    if (!list.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
      return false;
    }
    byte[] named = list.getExtensionValue(AUTHORITY_KEY_ID);
    byte[] actual = issuer.getExtensionValue(SUBJECT_KEY_ID);
    HexFormat hex = HexFormat.of();
    return named == null
        || actual == null
        || actual.length <= KEY_ID_OFFSET
        || hex.formatHex(named).contains(hex.formatHex(actual, KEY_ID_OFFSET, actual.length))
        || isSigned(list, issuer);
  }

  private static boolean isSigned(X509CRL list, X509Certificate issuer) {
    try {
      list.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
