package dev.trimaran.events.node.access;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A password hash computed with PBKDF2 and HMAC-SHA-512 (RFC 8018). The computation is deliberately
 * slow, to hinder brute-force attacks.
 *
 * @param iterations the iteration count
 * @param salt the random salt, in base64
 * @param hash the derived key, in base64
 */
record PasswordHash(int iterations, String salt, String hash) {

  /** The iteration count for new hashes. Computing one hash takes about 100 ms. */
  static final int ITERATIONS = 210_000;

  private static final int HASH_BITS = 256;
  private static final int SALT_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** A dummy hash that matches no password. */
  static final PasswordHash DUMMY =
      new PasswordHash(
          ITERATIONS,
          Base64.getEncoder().encodeToString(new byte[SALT_BYTES]),
          Base64.getEncoder().encodeToString(new byte[HASH_BITS / Byte.SIZE]));

  static PasswordHash of(String password) {
    byte[] salt = new byte[SALT_BYTES];
    RANDOM.nextBytes(salt);
    Base64.Encoder base64 = Base64.getEncoder();
    return new PasswordHash(
        ITERATIONS,
        base64.encodeToString(salt),
        base64.encodeToString(derive(password, salt, ITERATIONS)));
  }

  /** Returns whether a password matches this hash. The comparison takes constant time. */
  boolean matches(String password) {
    Base64.Decoder base64 = Base64.getDecoder();
    return MessageDigest.isEqual(
        derive(password, base64.decode(salt), iterations), base64.decode(hash));
  }

  private static byte[] derive(String password, byte[] salt, int iterations) {
    char[] characters = password.toCharArray();
    PBEKeySpec spec = new PBEKeySpec(characters, salt, iterations, HASH_BITS);
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("PBKDF2 with HMAC-SHA-512 is not available in this JDK", e);
    } finally {
      spec.clearPassword();
      Arrays.fill(characters, '\0');
    }
  }
}
