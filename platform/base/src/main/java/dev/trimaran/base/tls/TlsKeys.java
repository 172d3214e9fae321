package dev.trimaran.base.tls;

import dev.trimaran.base.codec.Digests;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client's certificates and key that are held in memory, such as the content of an SSL bundle of
 * Spring Boot. An empty component keeps its default.
 *
 * @param trusted the trusted CA or node certificates
 * @param identity the client certificate and its private key
 */
public record TlsKeys(List<X509Certificate> trusted, Optional<KeyStore.PrivateKeyEntry> identity) {
  static final TlsKeys NONE = new TlsKeys(List.of(), Optional.empty());

  public TlsKeys {
    trusted = List.copyOf(trusted);
  }

  List<X509Certificate> chain() {
    return identity.stream()
        .flatMap(entry -> Stream.of(entry.getCertificateChain()))
        .map(X509Certificate.class::cast)
        .toList();
  }

  String fingerprint() {
    return Stream.concat(trusted.stream(), chain().stream())
        .map(certificate -> Digests.sha256Hex(certificate.getSignature()))
        .sorted()
        .collect(Collectors.joining());
  }

  /** Omits the private key. */
  @Override
  public String toString() {
    return "TlsKeys" + chain().stream().map(X509Certificate::getSubjectX500Principal).toList();
  }
}
