package dev.trimaran.events.node.vault;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and decrypts with AES-256-GCM (NIST SP 800-38D). Each message has a random 96-bit nonce,
 * which is stored before the ciphertext. A nonce must never be reused with the same key. If one key
 * encrypts at most 2³² messages, the probability that a random nonce repeats is below 2⁻³².
 */
final class AesGcm {

  static final int KEY_BYTES = 32;
  static final int NONCE_BYTES = 12;
  static final int TAG_BYTES = 16;

  private static final String ALGORITHM = "AES/GCM/NoPadding";
  private static final SecureRandom RANDOM = new SecureRandom();

  private AesGcm() {}

  static byte[] random(int bytes) {
    byte[] random = new byte[bytes];
    RANDOM.nextBytes(random);
    return random;
  }

  static SecretKey key(byte[] bytes) {
    return new SecretKeySpec(bytes, "AES");
  }

  /**
   * Encrypts a plaintext.
   *
   * @param header the number of bytes to leave free at the start of the result
   * @param associatedData the additional authenticated data, which must be the same for decryption
   */
  static byte[] encrypt(SecretKey key, byte[] plaintext, byte[] associatedData, int header) {
    try {
      byte[] nonce = random(NONCE_BYTES);
      Cipher cipher = Cipher.getInstance(ALGORITHM);
      cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
      cipher.updateAAD(associatedData);
      byte[] out = new byte[header + NONCE_BYTES + plaintext.length + TAG_BYTES];
      System.arraycopy(nonce, 0, out, header, NONCE_BYTES);
      int written = cipher.doFinal(plaintext, 0, plaintext.length, out, header + NONCE_BYTES);
      if (written != plaintext.length + TAG_BYTES) {
        throw new IllegalStateException("unexpected ciphertext length: " + written + " bytes");
      }
      return out;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(ALGORITHM + " is not available in this JDK", e);
    }
  }

  /**
   * Decrypts the ciphertext that follows a header.
   *
   * @throws GeneralSecurityException if the key or the additional data is wrong, or the ciphertext
   *     is corrupt
   */
  static byte[] decrypt(SecretKey key, byte[] sealed, byte[] associatedData, int header)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(ALGORITHM);
    var nonce = new GCMParameterSpec(8 * TAG_BYTES, sealed, header, NONCE_BYTES);
    cipher.init(Cipher.DECRYPT_MODE, key, nonce);
    cipher.updateAAD(associatedData);
    int from = header + NONCE_BYTES;
    return cipher.doFinal(sealed, from, sealed.length - from);
  }
}
