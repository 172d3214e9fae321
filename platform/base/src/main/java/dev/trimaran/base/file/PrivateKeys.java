package dev.trimaran.base.file;

import dev.trimaran.base.file.PemFile.Block;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;

/**
 * Parses private keys in the three formats that OpenSSL writes: PKCS #8 (RFC 5958), the older PKCS
 * #1 (RFC 8017) for RSA, and the older SEC 1 (RFC 5915) for elliptic curves.
 *
 * <p>The JDK reads only PKCS #8. Because PKCS #8 is an envelope around the older formats, this
 * class converts an older key by wrapping it in that envelope.
 */
final class PrivateKeys {

  private static final int INTEGER_TAG = 0x02;
  private static final int OCTET_STRING_TAG = 0x04;
  private static final int SEQUENCE_TAG = 0x30;

  /** The tag of the curve parameter in a SEC 1 key. */
  private static final int CURVE_TAG = 0xA0;

  private static final byte[] VERSION = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

  private PrivateKeys() {}

  /** Returns the first private key among the blocks of a file. */
  static PrivateKey of(Path file, List<Block> blocks) throws IOException {
    Block block =
        blocks.stream()
            .filter(each -> each.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    file
                        + " has no private key in PEM format: the line -----BEGIN PRIVATE KEY----- is"
                        + " missing"));
    if (block.label().startsWith("ENCRYPTED") || block.body().contains("ENCRYPTED")) {
      throw new IOException(
          "the private key in %s has a password, which is not supported; remove it with:"
                  .formatted(file)
              + " openssl pkcs8 -topk8 -nocrypt -in %s -out NEW_FILE".formatted(file));
    }
    try {
      byte[] der = block.decoded();
      return switch (block.label()) {
        case "PRIVATE KEY" -> parse(der);
        case "RSA PRIVATE KEY" ->
            parse(element(SEQUENCE_TAG, VERSION, RSA, element(OCTET_STRING_TAG, der)));
        case "EC PRIVATE KEY" ->
            parse(
                element(
                    SEQUENCE_TAG,
                    VERSION,
                    element(SEQUENCE_TAG, EC, curve(der, blocks)),
                    element(OCTET_STRING_TAG, der)));
        default -> throw new GeneralSecurityException("unsupported type " + block.label());
      };
    } catch (GeneralSecurityException | IllegalArgumentException | BufferUnderflowException e) {
      throw new IOException(
          "the private key in %s cannot be used (%s); convert it with: openssl pkcs8 -topk8"
                  .formatted(file, e.getMessage())
              + " -nocrypt -in %s -out NEW_FILE".formatted(file),
          e);
    }
  }

  private static PrivateKey parse(byte[] der) throws GeneralSecurityException {
    GeneralSecurityException last = new GeneralSecurityException("its algorithm is unknown");
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
      } catch (GeneralSecurityException e) {
        last = e;
      }
    }
    throw last;
  }

  /**
   * Returns the DER-encoded identifier of a key's curve, taken from the key or from an EC
   * PARAMETERS block.
   */
  private static byte[] curve(byte[] key, List<Block> blocks) throws GeneralSecurityException {
    ByteBuffer rest = content(SEQUENCE_TAG, ByteBuffer.wrap(key));
    content(INTEGER_TAG, rest);
    content(OCTET_STRING_TAG, rest);
    if (rest.hasRemaining() && (rest.get(rest.position()) & 0xFF) == CURVE_TAG) {
      ByteBuffer curve = content(CURVE_TAG, rest);
      byte[] name = new byte[curve.remaining()];
      curve.get(name);
      return name;
    }
    return blocks.stream()
        .filter(block -> block.label().equals("EC PARAMETERS"))
        .findFirst()
        .orElseThrow(() -> new GeneralSecurityException("it does not name its curve"))
        .decoded();
  }

  /** Returns the content of the next DER element and advances {@code from} past it. */
  private static ByteBuffer content(int tag, ByteBuffer from) throws GeneralSecurityException {
    if ((from.get() & 0xFF) != tag) {
      throw new GeneralSecurityException("it is damaged");
    }
    int length = from.get() & 0xFF;
    if (length > 0x80) {
      int lengthBytes = length - 0x80;
      length = 0;
      for (int i = 0; i < lengthBytes; i++) {
        length = length << 8 | (from.get() & 0xFF);
      }
    }
    if (length < 0 || length > from.remaining()) {
      throw new GeneralSecurityException("it is truncated");
    }
    ByteBuffer content = from.slice(from.position(), length);
    from.position(from.position() + length);
    return content;
  }

  /** Encodes a DER element. */
  private static byte[] element(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int length = content.size();
    ByteArrayOutputStream element = new ByteArrayOutputStream();
    element.write(tag);
    if (length < 0x80) {
      element.write(length);
    } else {
      element.write(0x82); // A two-byte length is enough: keys are smaller than 64 KiB.
      element.write(length >> 8);
      element.write(length);
    }
    element.writeBytes(content.toByteArray());
    return element.toByteArray();
  }
}
