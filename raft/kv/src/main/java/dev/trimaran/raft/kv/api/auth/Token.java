package dev.trimaran.raft.kv.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * An authentication token. The text that clients hold is the URL-safe base64 encoding of these
 * fields:
 *
 * <pre>{@code
 * format (1 byte) | auth revision (8) | time of issue (8) | user (UTF-8) | HMAC-SHA256 (32)
 * }</pre>
 *
 * <p>The HMAC covers all other fields and uses the cluster's replicated token key, so every node
 * can verify a token without having seen it. The fields of a parsed token are only claims until
 * {@link #isSignedWith} has returned true.
 */
final class Token {

  private static final String ALGORITHM = "HmacSHA256";
  private static final byte FORMAT = 1;
  private static final int REVISION_OFFSET = 1;
  private static final int ISSUED_OFFSET = REVISION_OFFSET + Long.BYTES;
  private static final int USER_OFFSET = ISSUED_OFFSET + Long.BYTES;
  private static final int SIGNATURE_BYTES = 32;

  private final byte[] claims;
  private final byte[] signature;

  private Token(byte[] claims, byte[] signature) {
    this.claims = claims;
    this.signature = signature;
  }

  /** Returns the text of a new token. */
  static String issue(String user, long authRevision, long nowMillis, byte[] key) {
    byte[] name = user.getBytes(UTF_8);
    byte[] claims =
        ByteBuffer.allocate(USER_OFFSET + name.length)
            .put(FORMAT)
            .putLong(authRevision)
            .putLong(nowMillis)
            .put(name)
            .array();
    byte[] signed =
        ByteBuffer.allocate(claims.length + SIGNATURE_BYTES)
            .put(claims)
            .put(sign(claims, key))
            .array();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(signed);
  }

  /** Parses a token without verifying it. Returns null if the text is malformed. */
  static @Nullable Token parse(String text) {
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
    int end = bytes.length - SIGNATURE_BYTES;
    return end <= USER_OFFSET || bytes[0] != FORMAT
        ? null
        : new Token(Arrays.copyOf(bytes, end), Arrays.copyOfRange(bytes, end, bytes.length));
  }

  /** Verifies the signature in constant time. No token is valid for an empty key. */
  boolean isSignedWith(byte[] key) {
    return key.length > 0 && MessageDigest.isEqual(sign(claims, key), signature);
  }

  String user() {
    return new String(claims, USER_OFFSET, claims.length - USER_OFFSET, UTF_8);
  }

  /** Returns the auth revision at which the user's password was checked. */
  long authRevision() {
    return ByteBuffer.wrap(claims).getLong(REVISION_OFFSET);
  }

  /** Returns the time of issue by the issuing node's clock, in milliseconds since the epoch. */
  long issuedMillis() {
    return ByteBuffer.wrap(claims).getLong(ISSUED_OFFSET);
  }

  /** Returns 64 bits of the signature, which identify a verified token but cannot recreate it. */
  long id() {
    return ByteBuffer.wrap(signature).getLong();
  }

  private static byte[] sign(byte[] claims, byte[] key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      return mac.doFinal(claims);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not provide " + ALGORITHM, e);
    }
  }
}
