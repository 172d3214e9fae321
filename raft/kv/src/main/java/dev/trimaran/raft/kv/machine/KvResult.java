package dev.trimaran.raft.kv.machine;

import com.google.protobuf.MessageLite;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.StateMachine;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The {@link dev.trimaran.raft.kv.txn.Outcome} of a command, together with the command's kind.
 *
 * @param kind the kind of the command, which determines the type of the response
 * @param revision the revision for the response header
 * @param response the response without its header, or null if the command failed
 */
public record KvResult(
    byte kind, long revision, @Nullable MessageLite response, @Nullable KvError error)
    implements StateMachine.Result {

  @Override
  public byte[] encode() {
    byte[] body = response == null ? new byte[0] : response.toByteArray();
    KvError failure = error;
    return ByteBuffer.allocate(11 + body.length)
        .put(kind)
        .putShort((short) (failure == null ? -1 : failure.ordinal()))
        .putLong(revision)
        .put(body)
        .array();
  }
}
