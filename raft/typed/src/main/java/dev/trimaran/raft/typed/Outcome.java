package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.raft.node.StateMachine;
import org.jspecify.annotations.Nullable;

/** The outcome of a command, which snapshots store so that a retry gets the same answer. */
sealed interface Outcome extends StateMachine.Result {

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

  static Outcome decode(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == 0
        ? new Failed(new String(bytes, 1, bytes.length - 1, UTF_8), null)
        : new Returned(bytes);
  }
}
