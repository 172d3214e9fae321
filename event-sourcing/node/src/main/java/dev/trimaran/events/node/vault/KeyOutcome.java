package dev.trimaran.events.node.vault;

import dev.trimaran.raft.node.StateMachine;

/**
 * The result of a key command. It never contains a key, because snapshots retain results for some
 * time.
 */
enum KeyOutcome implements StateMachine.Result {
  DONE,
  /** The subject or key does not exist. */
  ABSENT,
  /** The maximum number of keys is reached. */
  FULL,
  /** The key was deleted earlier, or the subject for which it is being imported was erased. */
  ERASED;

  @Override
  public byte[] encode() {
    return new byte[] {(byte) ordinal()};
  }
}
