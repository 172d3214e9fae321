package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.raft.node.StateMachine;
import org.jspecify.annotations.Nullable;

/** The outcome of a command, which snapshots store so that a retry gets the same answer. */
sealed interface Outcome extends StateMachine.Result {

  /** The outcome of an entry without a command. */
  Outcome NONE = new Returned(new byte[] {1});

  /** The encoded result. Its first byte is the format's version, which is never 0. */
  record Returned(byte[] result) implements Outcome {
    @Override
    public byte[] encode() {
      return result;
    }
  }

  /** An exception from {@code apply}. A snapshot stores only its description. */
  record Failed(String description, @Nullable Exception cause) implements Outcome {
    @Override
    public byte[] encode() {
      return ("\0" + description).getBytes(UTF_8);
    }
  }

  /** A command that was not applied because of its ID. */
  enum Rejected implements Outcome {
    OTHER_COMMAND,
    TOO_MANY_IDS;

    @Override
    public byte[] encode() {
      return new byte[] {LogEntry.VERSION, (byte) (this == OTHER_COMMAND ? 0 : 1)};
    }
  }

  static Outcome decode(byte[] bytes) {
    if (bytes.length == 2 && bytes[0] == LogEntry.VERSION) {
      return bytes[1] == 0 ? Rejected.OTHER_COMMAND : Rejected.TOO_MANY_IDS;
    }
    return bytes.length > 0 && bytes[0] == 0
        ? new Failed(new String(bytes, 1, bytes.length - 1, UTF_8), null)
        : new Returned(bytes);
  }
}
