package dev.trimaran.base.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;

/** The side of a connection that presents a certificate. */
enum Side {
  SERVER("server", "serverAuth", "1.3.6.1.5.5.7.3.1"),
  CLIENT("client", "clientAuth", "1.3.6.1.5.5.7.3.2");

  private static final String ANY_USAGE_OID = "2.5.29.37.0";

  final String noun;
  final String usage;
  private final String usageOid;

  Side(String noun, String usage, String usageOid) {
    this.noun = noun;
    this.usage = usage;
    this.usageOid = usageOid;
  }

  /** Returns whether the extended key usage permits this side (RFC 5280, section 4.2.1.12). */
  boolean isPermittedBy(X509Certificate certificate) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null || usages.contains(usageOid) || usages.contains(ANY_USAGE_OID);
    } catch (CertificateParsingException e) {
      return false;
    }
  }
}
