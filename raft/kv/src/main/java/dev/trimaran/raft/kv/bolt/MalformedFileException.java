package dev.trimaran.raft.kv.bolt;

import java.io.IOException;

/**
 * Thrown when a file is truncated, corrupt or of another format. The message is a clause about the
 * file, such as "it is truncated", to which the caller adds the file's name and a remedy.
 */
public final class MalformedFileException extends IOException {

  private static final long serialVersionUID = 1L;

  public MalformedFileException(String problem) {
    super(problem);
  }
}
