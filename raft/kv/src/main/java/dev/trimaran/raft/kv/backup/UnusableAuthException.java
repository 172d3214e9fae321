package dev.trimaran.raft.kv.backup;

import java.io.IOException;

/** Thrown when a snapshot's users or roles cannot be loaded. Its keys may still be usable. */
public final class UnusableAuthException extends IOException {

  private static final long serialVersionUID = 1L;

  UnusableAuthException(String reason) {
    super(reason);
  }
}
