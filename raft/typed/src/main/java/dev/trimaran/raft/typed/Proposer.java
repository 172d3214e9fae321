package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.typed.encoding.ValueCodec;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns commands into log entries, and outcomes into results.
 *
 * @param readable returns a future with the newest codecs whose version all members can read
 */
record Proposer<C, R>(
    MachineType<?, C, R> type,
    RaftNode raft,
    ClusterClock clock,
    KnownIds.Limits limits,
    Supplier<CompletableFuture<? extends MachineType<?, C, R>>> readable) {

  /** A condition for the proposal of an encoded command of the class {@code kind}. */
  interface Precondition {
    CompletableFuture<?> check(Class<?> kind, LogEntry.@Nullable Id id, byte[] command);
  }

  CompletableFuture<StateMachine.Result> propose(@Nullable String id, C command) {
    return propose(id, command, (_, _, _) -> CompletableFuture.completedFuture(null));
  }

  CompletableFuture<StateMachine.Result> propose(
      @Nullable String id, C command, Precondition precondition) {
    byte[] current = type.encodeCommand(command);
    LogEntry.Id known = id == null ? null : id(id, command);
    return readable
        .get()
        .thenCompose(
            codecs -> precondition.check(command.getClass(), known, current).thenApply(_ -> codecs))
        .thenCompose(codecs -> {
          // The caller may have changed the command in the meantime.
          byte[] encoded =
              codecs.isCurrent() ? current : codecs.encodeCommand(type.commands().decode(current));
          return known == null && !type.isTimed()
              ? raft.propose(encoded)
              : proposeWithTime(known, encoded);
        });
  }

  /** Appends the time, which fires the timers that are due. */
  CompletableFuture<StateMachine.Result> tick() {
    return readable
        .get()
        .thenCompose(codecs ->
            proposeWithTime(
                null, codecs.isCurrent() ? new byte[] {ValueCodec.VERSION} : new byte[0]));
  }

  private CompletableFuture<StateMachine.Result> proposeWithTime(
      LogEntry.@Nullable Id id, byte[] command) {
    return clock
        .checked()
        .thenCompose(
            _ -> raft.propose(new LogEntry(clock.now(), type.isTimed(), id, command).encode()));
  }

  private LogEntry.Id id(String id, C command) {
    Checks.argument(!id.isEmpty(), "the ID is empty; give each command its own, such as a UUID");
    ByteBuffer digest = digest(id);
    long commandHash = digest(type.commands().canonicalText(command)).getLong();
    return new LogEntry.Id(new UUID(digest.getLong(), digest.getLong()), commandHash, limits);
  }

  private static ByteBuffer digest(String text) {
    return ByteBuffer.wrap(Digests.sha256().digest(text.getBytes(UTF_8)));
  }

  /** Returns the result of a command, or throws the reason why it had no effect. */
  R result(StateMachine.Result outcome) {
    return switch ((Outcome) outcome) {
      case Outcome.Returned returned -> type.results().decode(returned.result());
      case Outcome.Failed failed ->
          throw new CommandFailedException(failed.description(), failed.cause());
      case Outcome.Rejected.OTHER_COMMAND ->
          throw new IllegalArgumentException(
              "the command had no effect, because another command has used its ID; repeat a command"
                  + " unchanged, and give a new command a new ID");
      case Outcome.Rejected.TOO_MANY_IDS ->
          throw new RaftException(
              RaftException.Reason.OVERLOADED,
              "the command had no effect, because recent IDs and their results fill the "
                  + limits.maxBytes()
                  + " bytes for them; retry later, or see NodeOptions.withIdRetention");
    };
  }
}
