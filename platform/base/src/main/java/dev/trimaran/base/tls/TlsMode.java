package dev.trimaran.base.tls;

/** Whether clear text is allowed in addition to TLS. */
public enum TlsMode {
  /** Every connection uses TLS. */
  REQUIRE,
  /**
   * A listener also accepts clear text, and a dialler falls back to it. This mode stops no
   * attacker. It lets a running cluster switch to TLS without downtime.
   */
  OPTIONAL
}
