package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the ownership table that a client's reply waits for. A proposal can be lost, or be
 * rejected because another one came first, so it is repeated until the table shows its result.
 */
public final class TableEdits {

  /** The definition that names the node whose data the cluster started with. */
  public static final String ORIGIN = "origin";

  private final Router router;
  private final Peers peers;
  private final Consumer<TableCommand> proposals;
  private PendingRequest.@Nullable Condition ofRunningCommand;

  TableEdits(Router router, Consumer<TableCommand> proposals) {
    this.router = router;
    peers = router.peers;
    this.proposals = proposals;
  }

  /** Proposes a table command, and delays the reply to the running command until it is done. */
  public void await(TableCommand command, Predicate<OwnershipTable> isDone) {
    ofRunningCommand = new Edit(() -> proposals.accept(command), isDone, () -> null, () -> {});
  }

  /**
   * Like {@link #await}, but first sends a query to some nodes.
   *
   * @param proposal gets the answers and returns the action that proposes the change, or throws the
   *     error to reply with
   */
  public void awaitAfter(
      Message.Topic topic,
      Predicate<NodeEntry> isAsked,
      Function<List<byte[]>, Runnable> proposal,
      Predicate<OwnershipTable> isDone) {
    afterQuery(
        topic, isAsked, answers -> new Edit(proposal.apply(answers), isDone, () -> null, () -> {}));
  }

  /**
   * Replaces the reply to the running command with one that is built from the answers to a query.
   */
  public void replyAfter(
      Message.Topic topic, Predicate<NodeEntry> isAsked, Function<List<byte[]>, Reply> reply) {
    afterQuery(
        topic,
        isAsked,
        answers -> {
          Reply built = reply.apply(answers);
          return request -> {
            request.done(built.copy(0, built.length()));
            return true;
          };
        });
  }

  private void afterQuery(
      Message.Topic topic,
      Predicate<NodeEntry> isAsked,
      Function<List<byte[]>, PendingRequest.Condition> then) {
    List<Peer> asked =
        peers.table().nodes().values().stream()
            .filter(isAsked)
            .map(node -> peers.of(node.member()))
            .filter(Objects::nonNull)
            .toList();
    NodeQueries.Poll poll = router.queries().ask(topic, false, asked);
    ofRunningCommand =
        new PendingRequest.Condition() {
          private PendingRequest.@Nullable Condition next;

          @Override
          public boolean isMet(PendingRequest request) {
            if (next == null && poll.isComplete()) {
              try {
                next = then.apply(poll.answers());
              } catch (CommandException e) {
                request.fail(e);
                return true;
              }
            }
            return next != null && next.isMet(request);
          }
        };
  }

  /** Proposes a command once. */
  public void propose(TableCommand command) {
    proposals.accept(command);
  }

  /** Asks the primary of an unsharded cluster once to convert it. */
  public void propose(Message.Convert request) {
    Peer primary = peers.primaryOf(0);
    if (primary != null) {
      primary.send(request);
    }
  }

  /** Returns what the reply to the command that has just run must wait for, if anything. */
  PendingRequest.@Nullable Condition take() {
    PendingRequest.Condition condition = ofRunningCommand;
    ofRunningCommand = null;
    return condition;
  }

  /** Proposes a change of definitions once. An empty value removes a definition. */
  void propose(SortedMap<String, String> changes) {
    proposals.accept(new TableCommand.Define(peers.table().definitions().number(), changes));
  }

  /**
   * Proposes a change of definitions, and returns the condition for the reply.
   *
   * @param then supplies what the reply waits for once the table has the change
   * @param undo runs if the table does not accept the change in time
   */
  PendingRequest.Condition define(
      SortedMap<String, String> changes,
      Supplier<PendingRequest.@Nullable Condition> then,
      Runnable undo) {
    return new Edit(
        () -> propose(changes),
        table ->
            changes.entrySet().stream()
                .allMatch(each ->
                    each.getValue()
                        .equals(table.definitions().value().getOrDefault(each.getKey(), ""))),
        then,
        undo);
  }

  private final class Edit implements PendingRequest.Condition {
    private final Runnable proposal;
    private final Predicate<OwnershipTable> isDone;
    private final Supplier<PendingRequest.@Nullable Condition> then;
    private final Runnable undo;
    private final long startedMs = peers.now();
    private PendingRequest.@Nullable Condition next;
    private long proposedMs;

    Edit(
        Runnable proposal,
        Predicate<OwnershipTable> isDone,
        Supplier<PendingRequest.@Nullable Condition> then,
        Runnable undo) {
      this.proposal = proposal;
      this.isDone = isDone;
      this.then = then;
      this.undo = undo;
      propose();
    }

    private void propose() {
      proposedMs = peers.now();
      if (peers.hasJoined()) {
        proposal.run();
      }
    }

    @Override
    public boolean isMet(PendingRequest request) {
      if (next == null && peers.hasJoined() && isDone.test(peers.table())) {
        next = then.get();
        if (next == null) {
          request.release();
          return true;
        }
      }
      if (next != null) {
        return next.isMet(request);
      }
      if (peers.now() - startedMs >= peers.rules().requestTimeoutMs()) {
        undo.run();
        request.fail(ClusterErrors.NO_TABLE);
        return true;
      }
      if (peers.now() - proposedMs >= peers.rules().heartbeatMs()) {
        propose();
      }
      return false;
    }
  }
}
