package dev.trimaran.pki;

/** The sides of a TLS connection on which a certificate may be used (its extended key usage). */
public enum Usage {
  SERVER,
  CLIENT,
  /** Both sides, as a node needs to accept and to open peer connections. */
  SERVER_AND_CLIENT
}
