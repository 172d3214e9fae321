package dev.trimaran.base.tls;

import static dev.trimaran.base.tls.CertificateNames.printable;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.TlsProblem.Kind;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the exception of a failed handshake into its cause. The JDK reports alerts and
 * protocol errors only as text, so this class matches messages.
 */
final class HandshakeFailures {

  private static final int MAX_CAUSES = 16;
  private static final Pattern ALERT = Pattern.compile("received fatal alert: (\\w+)");
  private static final String REJECTED = "the other side rejected this side's certificate";
  private static final String CLOSED =
      "the other side closed the connection during the TLS handshake";
  private static final TlsProblem TIMED_OUT =
      new TlsProblem(
          Kind.CLOSED, "the TLS handshake timed out; check that the other side uses TLS");

  private HandshakeFailures() {}

  /**
   * Explains a failure, and looks for the cause of a rejection in this side's own certificate.
   *
   * @param side this side of the connection
   * @param acceptedIssuers the CAs that the server listed in its certificate request
   */
  static TlsProblem explain(
      Throwable failure, Generation own, Side side, List<Principal> acceptedIssuers, Instant now) {
    TlsProblem reported = explain(failure);
    if (reported.kind() == Kind.CLOSED && !reported.equals(TIMED_OUT)) {
      return closed(reported, own.checkOwn(side, List.of(), false, now), side);
    }
    boolean unspecific = reported.kind() == Kind.REJECTED;
    if (own.identity(side).isEmpty() || !reported.message().startsWith(REJECTED)) {
      return reported;
    }
    for (TlsProblem found : own.checkOwn(side, List.of(), false, now)) {
      if (unspecific || found.kind() == reported.kind() || found.kind() == Kind.NOT_YET_VALID) {
        return rejected(found.kind(), found.message());
      }
    }
    List<X509Certificate> chain = own.identity(side).get().chain();
    if (unspecific
        && side == Side.CLIENT
        && !acceptedIssuers.isEmpty()
        && chain.stream()
            .flatMap(
                each -> Stream.of(each.getSubjectX500Principal(), each.getIssuerX500Principal()))
            .noneMatch(acceptedIssuers::contains)) {
      return rejected(
          Kind.UNKNOWN_CA,
          "it is signed by an unknown CA, %s; use a certificate of a CA that the server trusts: %s"
              .formatted(
                  CertificateNames.quote(chain.getLast().getIssuerX500Principal()),
                  printable(acceptedIssuers.toString())));
    }
    return reported;
  }

  /** A reset can overtake the alert, and some clients close without sending one. */
  private static TlsProblem closed(TlsProblem reported, List<TlsProblem> ownProblems, Side side) {
    if (!ownProblems.isEmpty()) {
      return new TlsProblem(Kind.CLOSED, CLOSED + ", possibly because " + ownProblems.getFirst());
    }
    return side == Side.CLIENT
        ? reported
        : new TlsProblem(
            Kind.CLOSED,
            CLOSED
                + "; it may have rejected this side's certificate (unknown CA or wrong host), so see"
                + " its error");
  }

  private static TlsProblem explain(Throwable failure) {
    StringBuilder messages = new StringBuilder();
    Throwable last = failure;
    Throwable cause = failure;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof Rejection rejection) {
        return rejection.problem();
      }
      messages.append(cause).append('\n');
      last = cause;
    }
    String text = messages.toString().toLowerCase(Locale.ROOT);
    Optional<String> emptyName = PemFile.emptyName(text);
    if (emptyName.isPresent()) {
      return new TlsProblem(Kind.OTHER, "the other side's certificate " + emptyName.get());
    }
    Matcher alert = ALERT.matcher(text);
    return alert.find() ? ofAlert(alert.group(1)) : ofMessage(text, last);
  }

  private static TlsProblem rejected(Kind kind, String cause) {
    return new TlsProblem(kind, REJECTED + ": " + cause);
  }

  private static TlsProblem ofAlert(String alert) {
    return switch (alert) {
      case "certificate_expired" ->
          rejected(
              Kind.EXPIRED, "it has expired or is not yet valid; renew it or check the clocks");
      case "certificate_revoked" -> rejected(Kind.REVOKED, "it was revoked; issue a new one");
      case "unknown_ca" ->
          rejected(Kind.UNKNOWN_CA, "it is signed by an unknown CA; give the other side that CA");
      case "unsupported_certificate" ->
          rejected(
              Kind.MISSING_USAGE, "it is missing a key usage, such as serverAuth or clientAuth");
      case "bad_certificate" ->
          rejected(
              Kind.REJECTED,
              "it is for the wrong host, its name is not allowed, or it is signed by an unknown CA"
                  + " (alert bad_certificate); the other side's error names the cause");
      case "certificate_unknown", "access_denied" ->
          rejected(
              Kind.REJECTED,
              "it is signed by an unknown CA, was revoked, or its name is not allowed (alert "
                  + alert
                  + ", in etcd's words \"remote error: tls: bad certificate\");"
                  + " the other side's log names the cause");
      case "certificate_required" ->
          new TlsProblem(
              Kind.NO_CERTIFICATE,
              "the server requires a client certificate, but no certificate was sent; configure a"
                  + " certificate and its key");
      case "handshake_failure", "insufficient_security" ->
          new TlsProblem(
              Kind.INCOMPATIBLE,
              "the other side ended the handshake (alert "
                  + alert
                  + "): it requires a client certificate, or no cipher suite is enabled on both"
                  + " sides");
      case "protocol_version" -> incompatible("TLS version");
      case "no_application_protocol" -> incompatible("application protocol (ALPN)");
      default -> new TlsProblem(Kind.OTHER, "the other side sent the TLS alert " + alert);
    };
  }

  private static TlsProblem ofMessage(String text, Throwable root) {
    if (containsAny(text, "empty client certificate chain")) {
      return new TlsProblem(
          Kind.NO_CERTIFICATE,
          "the client sent no certificate: it has none, or withheld one that is signed by an"
              + " unknown CA; give it a certificate of a trusted CA");
    }
    if (containsAny(
        text,
        "plaintext connection",
        "not an ssl/tls record",
        "unrecognized record",
        "unrecognized ssl message")) {
      return Tls.CLEAR_TEXT_RECEIVED;
    }
    if (containsAny(text, "certificateverify signature", "invalid ecdh serverkeyexchange sig")) {
      return new TlsProblem(
          Kind.KEY_MISMATCH, "the other side's private key does not match its certificate");
    }
    if (containsAny(text, "no cipher suites in common", "no available authentication scheme")) {
      return incompatible("cipher suite for this certificate");
    }
    if (containsAny(text, "protocol version", "client requested protocol", "no appropriate prot")) {
      return incompatible("TLS version");
    }
    if (containsAny(text, "no matching application layer protocol")) {
      return incompatible("application protocol (ALPN)");
    }
    if (containsAny(
        text, "bad_record_mac", "tag mismatch", "insufficient buffer remaining for aead")) {
      // OpenSSL sends its alert unencrypted when it rejects a TLS 1.3 server's certificate.
      return new TlsProblem(
          Kind.REJECTED,
          "the other side sent a record that cannot be decrypted; an OpenSSL client does so when it"
              + " rejects this side's certificate (unknown CA, wrong host or expired)");
    }
    if (containsAny(text, "timed out", "timeout")) {
      return TIMED_OUT;
    }
    if (containsAny(text, "closedchannel", "eofexception", "reset", "broken pipe", "terminated")) {
      return new TlsProblem(
          Kind.CLOSED, CLOSED + "; check that it uses TLS and not clear text, and see its log");
    }
    return new TlsProblem(
        Kind.OTHER, printable(Objects.requireNonNullElse(root.getMessage(), root.toString())));
  }

  private static TlsProblem incompatible(String what) {
    return new TlsProblem(
        Kind.INCOMPATIBLE, "no " + what + " is enabled on both sides; compare their settings");
  }

  private static boolean containsAny(String text, String... parts) {
    return Stream.of(parts).anyMatch(text::contains);
  }
}
