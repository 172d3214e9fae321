package dev.trimaran.events.node.vault;

import javax.crypto.SecretKey;

/** A subject's unwrapped encryption key. */
record DataKey(KeyId id, SecretKey key) {

  /** Returns a description that omits the key material and is safe to log. */
  @Override
  public String toString() {
    return "DataKey[" + id + "]";
  }
}
