package dev.trimaran.raft.node.driver;

import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.MemberChangeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Tracks the committed configuration and the calls that wait for a membership change to finish. A
 * call outlives this node's leadership, because the next leader may finish the change. This class
 * runs on the node's main event loop; only {@link #committed} is thread-safe.
 */
final class MemberChanges {

  /**
   * A change that has begun.
   *
   * @param index the index of the change's first entry; an equal configuration before that index
   *     belongs to an earlier change
   */
  record Call(Configuration target, long index, long deadline, CompletableFuture<Void> future) {}

  private final List<Call> calls = new ArrayList<>();
  private volatile Configuration committed;

  MemberChanges(Configuration committed) {
    this.committed = committed;
  }

  Configuration committed() {
    return committed;
  }

  void await(Call call) {
    calls.add(call);
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  void onCommitted(List<Entry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (entry.kind() == EntryKind.CONFIGURATION) {
        onCommitted(entry.index(), ConfigurationCodec.decode(entry.data()));
      }
    }
  }

  /** Records the configuration of a committed entry or of an installed snapshot. */
  void onCommitted(long index, Configuration configuration) {
    committed = configuration;
    take(call -> call.index() <= index && call.target().equals(configuration))
        .forEach(call -> call.future().complete(null));
  }

  /** Fails the calls that have timed out. */
  void expire(long nowNanos) {
    for (Call call : take(each -> nowNanos - each.deadline() >= 0)) {
      call.future()
          .completeExceptionally(
              new MemberChangeException(
                  MemberChangeException.Reason.OUTCOME_UNKNOWN,
                  "the membership change began but this node did not see it finish in time; check"
                      + " the leader's configuration, and repeat the change if it is missing"));
    }
  }

  void stop(RuntimeException cause) {
    take(call -> true).forEach(call -> call.future().completeExceptionally(cause));
  }

  private List<Call> take(Predicate<Call> condition) {
    if (calls.isEmpty()) {
      return List.of();
    }
    List<Call> taken = calls.stream().filter(condition).toList();
    calls.removeAll(taken);
    return taken;
  }
}
