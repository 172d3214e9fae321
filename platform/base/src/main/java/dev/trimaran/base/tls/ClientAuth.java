package dev.trimaran.base.tls;

/** Whether a listener asks its clients for a certificate. */
public enum ClientAuth {
  /** The listener does not ask for a certificate. */
  NONE,
  /** A client may omit its certificate, but a certificate that it sends must be trusted. */
  OPTIONAL,
  /** A client must send a trusted certificate. */
  REQUIRED
}
