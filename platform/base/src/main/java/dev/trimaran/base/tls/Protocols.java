package dev.trimaran.base.tls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** The TLS versions and cipher suites that are enabled. */
record Protocols(List<String> versions, List<String> cipherSuites) {

  private static final List<String> TLS_1_3_SUITES =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

  /** HTTP/2 requires ephemeral keys and an AEAD cipher (RFC 9113, section 9.2.2). */
  private static final List<String> TLS_1_2_SUITES =
      List.of(
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  /** A version for which no suite is requested keeps its default suites, as in Go and OpenSSL. */
  static Protocols of(TlsVersion min, TlsVersion max, List<String> requested) throws IOException {
    if (min.compareTo(max) > 0) {
      throw new IOException(
          "the minimum TLS version (%s) is above the maximum (%s); change one of them"
              .formatted(min.protocol(), max.protocol()));
    }
    List<String> modern = new ArrayList<>();
    List<String> older = new ArrayList<>();
    for (String name : requested) {
      // Go also accepts the ChaCha20 suites without their hash.
      String suite = name.endsWith("_POLY1305") ? name + "_SHA256" : name;
      (TLS_1_3_SUITES.contains(suite) ? modern : older).add(suite);
    }
    if (min == TlsVersion.TLS_1_3 && !older.isEmpty()) {
      throw new IOException(
          older.getFirst()
              + " is not a cipher suite of TLS 1.3, the only enabled version; remove it, or lower"
              + " the minimum version");
    }
    List<String> suites = new ArrayList<>(modern.isEmpty() ? TLS_1_3_SUITES : modern);
    suites.addAll(older.isEmpty() ? TLS_1_2_SUITES : older);
    return new Protocols(
        Stream.of(max, min).distinct().map(TlsVersion::protocol).toList(), List.copyOf(suites));
  }

  void checkSupportedBy(SSLContext context) throws IOException {
    List<String> enabled = List.of(context.getDefaultSSLParameters().getCipherSuites());
    for (String suite : cipherSuites) {
      if (!enabled.contains(suite)
          && !TLS_1_2_SUITES.contains(suite)
          && !TLS_1_3_SUITES.contains(suite)) {
        throw new IOException(
            "the cipher suite '%s' is unknown or insecure; choose from: %s"
                .formatted(suite, String.join(", ", TLS_1_2_SUITES)));
      }
    }
  }

  SSLParameters applyTo(SSLParameters parameters) {
    parameters.setProtocols(versions.toArray(String[]::new));
    parameters.setCipherSuites(cipherSuites.toArray(String[]::new));
    return parameters;
  }
}
