package dev.trimaran.base.tls;

import java.util.Locale;

/** The supported versions of TLS, oldest first. */
public enum TlsVersion {
  TLS_1_2("TLSv1.2"),
  TLS_1_3("TLSv1.3");

  private final String protocol;

  TlsVersion(String protocol) {
    this.protocol = protocol;
  }

  /** Returns the JDK's name for this version. */
  public String protocol() {
    return protocol;
  }

  /**
   * Parses a version such as {@code 1.3}, {@code TLS1.3} or {@code TLSv1.3}.
   *
   * @throws IllegalArgumentException if the version is not supported
   */
  public static TlsVersion parse(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT).replaceFirst("^tlsv?", "")) {
      case "1.2" -> TLS_1_2;
      case "1.3" -> TLS_1_3;
      default ->
          throw new IllegalArgumentException(
              "'" + text + "' is not a supported TLS version; use TLS1.2 or TLS1.3");
    };
  }
}
