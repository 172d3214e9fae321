package dev.trimaran.cache.node.bus;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Mutual authentication of two nodes with the cluster secret, which is never sent. One instance
 * serves one end of one connection.
 *
 * <pre>{@code
 * acceptor:  "TRIMBUS1" | nonce 16                     challenge
 * dialer:    nonce 16 | proof 32 | its bus address     answer
 * acceptor:  proof 32, or "REJECTED"                   welcome, or rejection
 * }</pre>
 *
 * <p>A proof is the HMAC-SHA256 of the sender's role, both nonces and the dialer's address. The
 * nonces prevent replay, and the role prevents one side's proof from being reflected as the
 * other's.
 *
 * <p>The rejection lets a dialer tell a wrong secret from a connection that merely broke.
 *
 * <p>A dialer with TLS responds to the challenge with a TLS handshake, and the exchange starts
 * again inside the TLS session. The first challenge is in clear text, because the acceptor does not
 * know yet whether the dialer has TLS. An acceptor that requires TLS rejects a clear-text answer
 * with {@code "TLS REQUIRED"}.
 */
public final class Handshake {

  /** The maximum length of a frame before the peer has authenticated. */
  static final int MAX_FRAME_BYTES = 1024;

  private static final byte[] MAGIC = "TRIMBUS1".getBytes(US_ASCII);
  private static final byte[] REJECTION = "REJECTED".getBytes(US_ASCII);
  private static final byte[] TLS_REQUIRED = "TLS REQUIRED".getBytes(US_ASCII);
  private static final String HMAC = "HmacSHA256";
  private static final int NONCE_BYTES = 16;
  private static final int PROOF_BYTES = 32;
  private static final SecureRandom NONCES = new SecureRandom();

  private final String secret;
  private final byte[] nonces = new byte[2 * NONCE_BYTES];
  private byte[] address = new byte[0];

  Handshake(String secret) {
    this.secret = secret;
    NONCES.nextBytes(nonces);
  }

  /**
   * Returns whether everybody knows a secret. A cluster on loopback needs none, and embedded
   * members use a constant, because their certificates protect the bus.
   */
  public static boolean isPublic(String secret) {
    return secret.isEmpty() || secret.equals("embedded");
  }

  /** Derives the seed of the key hash, which no client may guess. */
  public static long hashSeed(String secret) {
    return ByteBuffer.wrap(mac(secret, "hash").doFinal()).getLong();
  }

  private static Mac mac(String secret, String purpose) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(("trimaran " + secret).getBytes(UTF_8), HMAC));
      mac.update(purpose.getBytes(US_ASCII));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }

  private byte[] proof(String role) {
    Mac mac = mac(secret, role);
    mac.update(nonces);
    return mac.doFinal(address);
  }

  byte[] challenge() {
    return ByteBuffer.allocate(MAGIC.length + NONCE_BYTES)
        .put(MAGIC)
        .put(nonces, 0, NONCE_BYTES)
        .array();
  }

  /** Returns the dialer's answer to a challenge, or null if the frame is not a challenge. */
  byte @Nullable [] answer(byte[] challenge, String ownAddress) {
    if (challenge.length != MAGIC.length + NONCE_BYTES
        || !Arrays.equals(challenge, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      return null;
    }
    System.arraycopy(challenge, MAGIC.length, nonces, 0, NONCE_BYTES);
    address = ownAddress.getBytes(UTF_8);
    return ByteBuffer.allocate(NONCE_BYTES + PROOF_BYTES + address.length)
        .put(nonces, NONCE_BYTES, NONCE_BYTES)
        .put(proof("dialer"))
        .put(address)
        .array();
  }

  /** Verifies the dialer's proof. Returns the dialer's address, or null if the proof is wrong. */
  @Nullable String verify(byte[] answer) {
    if (!isAnswer(answer)) {
      return null;
    }
    System.arraycopy(answer, 0, nonces, NONCE_BYTES, NONCE_BYTES);
    address = Arrays.copyOfRange(answer, NONCE_BYTES + PROOF_BYTES, answer.length);
    byte[] theirs = Arrays.copyOfRange(answer, NONCE_BYTES, NONCE_BYTES + PROOF_BYTES);
    return MessageDigest.isEqual(theirs, proof("dialer")) ? new String(address, UTF_8) : null;
  }

  /** Returns the acceptor's proof. */
  byte[] welcome() {
    return proof("acceptor");
  }

  /** Returns whether a frame has the form of an answer, whether or not its proof is right. */
  static boolean isAnswer(byte[] frame) {
    return frame.length > NONCE_BYTES + PROOF_BYTES;
  }

  static byte[] rejection() {
    return REJECTION.clone();
  }

  static byte[] tlsRequired() {
    return TLS_REQUIRED.clone();
  }

  boolean isWelcome(byte[] message) {
    return MessageDigest.isEqual(message, welcome());
  }
}
