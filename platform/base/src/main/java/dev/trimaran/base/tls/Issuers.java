package dev.trimaran.base.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;

/** Determines which CA a certificate comes from. It checks neither validity nor revocation. */
public final class Issuers {

  private Issuers() {}

  /** Checks name and signature, because a new CA often has the name of the CA that it replaces. */
  public static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
    return issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())
        && hasSigned(issuer, certificate);
  }

  /** Returns whether the issuer's key signed the certificate, regardless of their names. */
  public static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
