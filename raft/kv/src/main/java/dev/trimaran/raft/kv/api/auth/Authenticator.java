package dev.trimaran.raft.kv.api.auth;

import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.Caller;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller of a request: by its token if it has one, and otherwise by the common name
 * of its client certificate. An invalid token never falls back to the certificate, because the
 * client would then act as a different user than it intended.
 */
final class Authenticator {

  /** Names the caller of a request from within the process. No transport sets this attribute. */
  static final Attributes.Key<Caller> LOCAL_CALLER = Attributes.Key.create("local-caller");

  /**
   * The caller of a request whose token is forged, malformed or expired. The login is older than
   * every user, so each permission check fails with "invalid auth token".
   */
  static final Caller INVALID_TOKEN = new Caller("(invalid token)", -1);

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
  private static final String BEARER = "Bearer ";

  /** The name under which a TLS session caches the caller that its certificate names. */
  private static final String SESSION_CALLER = Authenticator.class.getName();

  private final TokenExpiry expiry;
  private final boolean certificateUsers;

  Authenticator(TokenExpiry expiry, boolean certificateUsers) {
    this.expiry = expiry;
    this.certificateUsers = certificateUsers;
  }

  /** Returns the token in the request's headers, or null if there is none. */
  static @Nullable String token(Metadata headers) {
    String text = headers.get(TOKEN);
    if (text == null || text.isEmpty()) {
      text = headers.get(AUTHORIZATION);
    }
    if (text == null || text.isEmpty()) {
      return null;
    }
    boolean hasScheme = text.regionMatches(true, 0, BEARER, 0, BEARER.length());
    return hasScheme ? text.substring(BEARER.length()) : text;
  }

  /**
   * Returns whether the token claims to come from a later auth state than {@code state}. Enabling
   * authentication creates the token key without raising the auth revision, so a state without a
   * key can also be behind a token of the same revision.
   */
  static boolean isAhead(@Nullable Token token, AuthState state) {
    return token != null
        && (token.authRevision() > state.revision()
            || (token.authRevision() == state.revision() && state.tokenKey().isEmpty()));
  }

  /**
   * Verifies a token and records its use.
   *
   * @param token null if the token is malformed
   */
  Caller ofToken(@Nullable Token token, AuthState state) {
    return token != null && token.isSignedWith(state.tokenKey().toByteArray()) && expiry.use(token)
        ? new Caller(token.user(), token.authRevision())
        : INVALID_TOKEN;
  }

  /** Returns the caller of a request without a token. */
  Caller ofConnection(Attributes connection) {
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null || !certificateUsers) {
      Caller local = connection.get(LOCAL_CALLER);
      return local == null ? Caller.ANONYMOUS : local;
    }
    if (session.getValue(SESSION_CALLER) instanceof Caller cached) {
      return cached;
    }
    Caller caller =
        Tls.peerCertificate(session)
            .flatMap(CertificateNames::commonName)
            .map(Caller::ofCertificate)
            .orElse(Caller.ANONYMOUS);
    session.putValue(SESSION_CALLER, caller);
    return caller;
  }
}
