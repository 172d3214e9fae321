package dev.trimaran.base.tls;

import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;

/** The failure of a certificate check. Carries its cause through the JDK's handshake code. */
final class Rejection extends CertificateException {

  private static final long serialVersionUID = 1;

  private final TlsProblem.Kind kind;

  Rejection(TlsProblem.Kind kind, String message) {
    super(message, new CertPathValidatorException(message, null, null, -1, reason(kind)));
    this.kind = kind;
  }

  TlsProblem problem() {
    return new TlsProblem(kind, String.valueOf(getMessage()));
  }

  /**
   * Selects the alert that a JDK client sends, which it derives from the reason of the exception's
   * cause. The JDK cannot send unknown_ca, and as a server it always sends certificate_unknown.
   */
  private static BasicReason reason(TlsProblem.Kind kind) {
    return switch (kind) {
      // RFC 8446, section 6.2: certificate_expired also means "not currently valid".
      case EXPIRED, NOT_YET_VALID -> BasicReason.EXPIRED;
      case REVOKED -> BasicReason.REVOKED;
      case MISSING_USAGE -> BasicReason.ALGORITHM_CONSTRAINED; // unsupported_certificate
      case WRONG_HOST, NAME_NOT_ALLOWED -> BasicReason.INVALID_SIGNATURE; // bad_certificate
      default -> BasicReason.UNSPECIFIED; // certificate_unknown
    };
  }
}
