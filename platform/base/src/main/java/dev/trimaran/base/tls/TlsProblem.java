package dev.trimaran.base.tls;

/**
 * The reason why a handshake failed, or why a certificate will not work.
 *
 * @param kind the category, for programs
 * @param message a sentence for the user, without a final period. It contains no secret.
 */
public record TlsProblem(Kind kind, String message) {

  /** The categories of problems. */
  public enum Kind {
    EXPIRED,
    NOT_YET_VALID,
    WRONG_HOST,
    UNKNOWN_CA,
    MISSING_USAGE,
    REVOKED,
    NAME_NOT_ALLOWED,
    NO_CERTIFICATE,
    /** A handshake signature was not made with the private key of the certificate. */
    KEY_MISMATCH,
    /** The other side rejected this side's certificate, and the cause is not known here. */
    REJECTED,
    /** The other side does not use TLS. */
    CLEAR_TEXT,
    /** The two sides have no TLS version, cipher suite or application protocol in common. */
    INCOMPATIBLE,
    /** The other side closed the connection or did not answer. */
    CLOSED,
    /** A CRL is out of date, or its issuer is unknown. */
    CRL,
    OTHER
  }

  @Override
  public String toString() {
    return message;
  }
}
