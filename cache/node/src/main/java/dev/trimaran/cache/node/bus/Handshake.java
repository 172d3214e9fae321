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
 * How two nodes prove that they know the cluster's secret, without sending it.
 *
 * <pre>{@code
 * acceptor:  "TRIMBUS1" | nonce 16
 * dialer:    nonce 16 | proof 32 | the address of its bus
 * acceptor:  proof 32
 * }</pre>
 *
 * <p>A proof is the HMAC-SHA256 of its sender's part, both nonces and that address.
 */
public final class Handshake {

  /** The longest message before the proofs. */
  static final int MOST_BYTES = 1024;

  private static final byte[] MAGIC = "TRIMBUS1".getBytes(US_ASCII);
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

  /** A number that all nodes with this secret share, and that no client can guess. */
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

  private byte[] proof(String part) {
    Mac mac = mac(secret, part);
    mac.update(nonces);
    return mac.doFinal(address);
  }

  byte[] challenge() {
    return ByteBuffer.allocate(MAGIC.length + NONCE_BYTES)
        .put(MAGIC)
        .put(nonces, 0, NONCE_BYTES)
        .array();
  }

  /** The dialer's answer to a challenge; null where that is none. */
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

  /** The address of the dialer; null where its answer proves nothing. */
  @Nullable String check(byte[] answer) {
    if (answer.length <= NONCE_BYTES + PROOF_BYTES) {
      return null;
    }
    System.arraycopy(answer, 0, nonces, NONCE_BYTES, NONCE_BYTES);
    address = Arrays.copyOfRange(answer, NONCE_BYTES + PROOF_BYTES, answer.length);
    byte[] theirs = Arrays.copyOfRange(answer, NONCE_BYTES, NONCE_BYTES + PROOF_BYTES);
    return MessageDigest.isEqual(theirs, proof("dialer")) ? new String(address, UTF_8) : null;
  }

  /** The acceptor's proof. */
  byte[] welcome() {
    return proof("acceptor");
  }

  boolean isWelcome(byte[] message) {
    return MessageDigest.isEqual(message, welcome());
  }
}
