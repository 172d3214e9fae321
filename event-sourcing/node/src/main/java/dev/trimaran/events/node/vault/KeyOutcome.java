package dev.trimaran.events.node.vault;

import dev.trimaran.raft.node.StateMachine;

/**
 * The result of a {@link KeyCommand}. A result never contains a key. Snapshots retain results for
 * some time, so a key in a result could remain on disk after it has been deleted.
 */
enum KeyOutcome implements StateMachine.Result {
  DONE,
  /** The data subject or the key does not exist. */
  ABSENT,
  /** The maximum number of keys is reached. */
  FULL,
  /**
   * The key cannot be added, because it was deleted earlier or its data subject has been erased.
   */
  ERASED;

  @Override
  public byte[] encode() {
    return new byte[] {(byte) ordinal()};
  }
}
