package dev.trimaran.server.tls;

import dev.trimaran.base.tls.Issuers;
import dev.trimaran.base.tls.Tls;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the expired certificate that makes new connections fail. Not every expired CA does: after a
 * rotation, the old CA often stays in the bundle, and must not take all nodes out of service.
 */
final class Expiry {

  private Expiry() {}

  /** Describes the expired certificate on which a node's connections depend, if there is one. */
  static Optional<String> problem(String name, Tls tls, Instant now) {
    List<X509Certificate> authorities = tls.authorities();
    List<X509Certificate> known =
        Stream.concat(tls.certificates().stream(), authorities.stream()).distinct().toList();
    X509Certificate own = known.getFirst();
    if (isExpired(own, now)) {
      return Optional.of("the %s certificate expired at %s".formatted(name, end(own)));
    }
    // A separate certificate for outgoing connections is visible only through its expiry time.
    Instant first = tls.expiry().orElseThrow();
    if (now.isAfter(first) && known.stream().map(Expiry::end).noneMatch(first::equals)) {
      return Optional.of(
          "the %s certificate for outgoing connections expired at %s".formatted(name, first));
    }
    if (known.stream().noneMatch(each -> isExpired(each, now))) {
      return Optional.empty();
    }
    return authorities.stream()
        .max(Comparator.comparing(Expiry::end))
        .filter(last -> isExpired(last, now))
        .or(() -> onEveryPath(own, known, now))
        .map(authority -> describeAuthority(name, authority));
  }

  static String describeAuthority(String name, X509Certificate authority) {
    return "the %s CA certificate '%s' expired at %s"
        .formatted(name, authority.getSubjectX500Principal(), end(authority));
  }

  /** Returns an expired certificate if each path from a certificate to its root contains one. */
  private static Optional<X509Certificate> onEveryPath(
      X509Certificate certificate, List<X509Certificate> known, Instant now) {
    if (isExpired(certificate, now)) {
      return Optional.of(certificate);
    }
    if (Issuers.hasIssued(certificate, certificate)) {
      return Optional.empty();
    }
    List<X509Certificate> others =
        known.stream().filter(each -> !each.equals(certificate)).toList();
    return others.stream()
        .filter(issuer -> Issuers.hasIssued(issuer, certificate))
        .map(issuer -> onEveryPath(issuer, others, now))
        .reduce((one, other) -> one.isEmpty() ? one : other)
        .orElse(Optional.empty());
  }

  static boolean isExpired(X509Certificate certificate, Instant now) {
    return now.isAfter(end(certificate));
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }
}
