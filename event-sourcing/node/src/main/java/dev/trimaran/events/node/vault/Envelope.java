package dev.trimaran.events.node.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.model.EventId;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;

/**
 * The format of an event's encrypted data in the log.
 *
 * <pre>
 *   offset  bytes  content
 *        0      4  magic number: 0x00 'T' 'S' '1'
 *        4     16  key id
 *       20     12  nonce
 *       32   rest  ciphertext, followed by the 16-byte authentication tag
 * </pre>
 *
 * <p>The event id and the name of the data subject (the person whom the event is about) are used as
 * additional authenticated data. Decryption therefore fails if the ciphertext is copied to another
 * event.
 */
final class Envelope {

  private static final int MAGIC = 0x00545331;
  private static final int HEADER_BYTES = Integer.BYTES + 2 * Long.BYTES;
  private static final int MIN_BYTES = HEADER_BYTES + AesGcm.NONCE_BYTES + AesGcm.TAG_BYTES;

  private Envelope() {}

  static boolean isSealed(byte[] data) {
    return data.length >= MIN_BYTES && ByteBuffer.wrap(data).getInt() == MAGIC;
  }

  static KeyId key(byte[] sealed) {
    ByteBuffer in = ByteBuffer.wrap(sealed);
    return new KeyId(in.getLong(4), in.getLong(12));
  }

  static byte[] seal(DataKey key, String subject, EventId event, byte[] data) {
    byte[] sealed = AesGcm.encrypt(key.key(), data, associatedData(subject, event), HEADER_BYTES);
    ByteBuffer.wrap(sealed).putInt(MAGIC).putLong(key.id().high()).putLong(key.id().low());
    return sealed;
  }

  static byte[] open(DataKey key, String subject, EventId event, byte[] sealed)
      throws GeneralSecurityException {
    return AesGcm.decrypt(key.key(), sealed, associatedData(subject, event), HEADER_BYTES);
  }

  private static byte[] associatedData(String subject, EventId event) {
    byte[] name = subject.getBytes(UTF_8);
    return ByteBuffer.allocate(2 * Long.BYTES + name.length)
        .putLong(event.high())
        .putLong(event.low())
        .put(name)
        .array();
  }
}
