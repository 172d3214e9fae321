package dev.trimaran.events.node.vault;

import javax.crypto.SecretKey;

/**
 * The key that encrypts the personal data of one person. Unlike its stored form ({@link
 * WrappedKey}), this key is not itself encrypted.
 */
record DataKey(KeyId id, SecretKey key) {

  /** Returns a description that omits the key material and is safe to log. */
  @Override
  public String toString() {
    return "DataKey[" + id + "]";
  }
}
