package dev.trimaran.events.node.vault;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.crypto.SecretKey;

/**
 * The master keys. Each data subject (person) has a key that encrypts their personal data. Before
 * such a key is stored, it is <em>wrapped</em> (encrypted) with a master key.
 *
 * <p>Only the first master key in the list is used for wrapping. The other master keys are used
 * only for unwrapping. Master keys are never stored or logged; messages identify them by
 * fingerprint.
 */
public final class MasterKeys {

  private static final int ID_BYTES = Integer.BYTES;

  private final Map<Integer, SecretKey> keys;
  private final int first;

  /** The fingerprints of the keys that the operator has declared lost. */
  private final Set<Integer> lost;

  private MasterKeys(Map<Integer, SecretKey> keys, Set<Integer> lost) {
    this.lost = lost;
    this.keys = keys;
    this.first = keys.keySet().iterator().next();
  }

  /**
   * Parses master keys, one per line as 64 hexadecimal digits. Empty lines and lines that start
   * with # are ignored. A line {@code lost FINGERPRINT} lets a node run without that key.
   *
   * @throws IllegalArgumentException if a line is malformed or there is no key; the message does
   *     not include the line's content
   */
  public static MasterKeys parse(List<String> lines) {
    Map<Integer, SecretKey> keys = new LinkedHashMap<>();
    Set<Integer> lost = new HashSet<>();
    int number = 0;
    for (String line : lines) {
      String text = line.strip();
      number++;
      if (text.matches("lost [0-9a-fA-F]{8}")) {
        lost.add(HexFormat.fromHexDigits(text.substring("lost ".length())));
      } else if (!text.isEmpty() && !text.startsWith("#")) {
        Checks.argument(
            text.matches("[0-9a-fA-F]{64}"),
            "line "
                + number
                + " is not a key of 64 hexadecimal digits; generate one with: openssl rand -hex"
                + " 32");
        byte[] key = HexFormat.of().parseHex(text);
        keys.put(fingerprint(key), AesGcm.key(key));
      }
    }
    Checks.argument(!keys.isEmpty(), "there is no key; generate one with: openssl rand -hex 32");
    return new MasterKeys(keys, lost);
  }

  private static int fingerprint(byte[] key) {
    return ByteBuffer.wrap(Digests.sha256().digest(key)).getInt();
  }

  private static byte[] associatedData(KeyId id) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(id.high()).putLong(id.low()).array();
  }

  private SecretKey current() {
    return java.util.Objects.requireNonNull(keys.get(first));
  }

  /**
   * Wraps a key for storage. The result consists of the master key's fingerprint followed by the
   * encrypted key.
   */
  WrappedKey wrap(DataKey key) {
    byte[] wrapped =
        AesGcm.encrypt(current(), key.key().getEncoded(), associatedData(key.id()), ID_BYTES);
    ByteBuffer.wrap(wrapped).putInt(first);
    return new WrappedKey(key.id(), wrapped);
  }

  /**
   * Unwraps a key.
   *
   * @throws IOException if this node does not have the required master key, or the wrapped key is
   *     corrupt
   */
  DataKey unwrap(WrappedKey wrapped) throws IOException {
    int id = ByteBuffer.wrap(wrapped.bytes()).getInt();
    SecretKey master = keys.get(id);
    if (master == null) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "a subject's key is wrapped by the master key with fingerprint %08x, but this node"
                  + " has only %s",
              id,
              this));
    }
    try {
      byte[] key = AesGcm.decrypt(master, wrapped.bytes(), associatedData(wrapped.id()), ID_BYTES);
      return new DataKey(wrapped.id(), AesGcm.key(key));
    } catch (GeneralSecurityException e) {
      throw new IOException("a subject's key is damaged", e);
    }
  }

  /** Returns whether a key is wrapped by the first master key. */
  boolean isCurrent(WrappedKey wrapped) {
    return ByteBuffer.wrap(wrapped.bytes()).getInt() == first;
  }

  /** Returns whether this node has the master key that wraps a key. */
  boolean canUnwrap(WrappedKey wrapped) {
    return keys.containsKey(ByteBuffer.wrap(wrapped.bytes()).getInt());
  }

  /** Throws unless the master key that wraps a stored key is present or has been declared lost. */
  void requireKnown(WrappedKey wrapped) throws IOException {
    int id = ByteBuffer.wrap(wrapped.bytes()).getInt();
    if (!keys.containsKey(id) && !lost.contains(id)) {
      String missing = HexFormat.of().toHexDigits(id);
      throw new IOException(
          ("the cluster has personal data that needs the master key with fingerprint %s, but"
                  + " this node has only %s. Add that key to --events-master-key-file. If the key is lost"
                  + " for good, add the line 'lost %s' instead, and erase the affected data subjects")
              .formatted(missing, this, missing));
    }
  }

  /** Returns the fingerprints of the keys, starting with the key that is used for wrapping. */
  public List<String> fingerprints() {
    return keys.keySet().stream().map(id -> HexFormat.of().toHexDigits(id.intValue())).toList();
  }

  /** Returns the fingerprints of the keys. */
  @Override
  public String toString() {
    return String.join(", ", fingerprints());
  }
}
