package dev.trimaran.base.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** The hash functions that every JDK provides, without the checked exception of their lookup. */
public final class Digests {

  private Digests() {}

  /** Returns a new SHA-1 digest, for compatibility with Redis and etcd. It is not secure. */
  public static MessageDigest sha1() {
    return create("SHA-1");
  }

  public static MessageDigest sha256() {
    return create("SHA-256");
  }

  /** Returns the SHA-1 hash as 40 lowercase hexadecimal digits. */
  public static String sha1Hex(byte[] array, int offset, int length) {
    MessageDigest digest = sha1();
    digest.update(array, offset, length);
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Returns the SHA-256 hash as 64 lowercase hexadecimal digits. */
  public static String sha256Hex(byte[] bytes) {
    return HexFormat.of().formatHex(sha256().digest(bytes));
  }

  /** Returns the CRC-32C of the remaining bytes, without changing the buffer's position. */
  public static int crc32c(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }

  private static MessageDigest create(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(algorithm + " is not available in this JDK", e);
    }
  }
}
