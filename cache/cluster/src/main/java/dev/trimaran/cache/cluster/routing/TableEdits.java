package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.CommandException;
import java.util.List;
import java.util.Map;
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
    ofRunningCommand = new Edit(_ -> command, isDone, () -> null, () -> {});
  }

  /**
   * Like {@link #await}, but first asks some nodes for the sizes of their shards.
   *
   * @param command gets the reported bytes by shard, and may throw the error to reply with
   */
  public void awaitWithSizes(
      Predicate<NodeEntry> isAsked,
      Function<Map<Integer, Long>, TableCommand> command,
      Predicate<OwnershipTable> isDone) {
    List<Peer> asked =
        peers.table().nodes().values().stream()
            .filter(isAsked)
            .map(node -> peers.of(node.member()))
            .filter(Objects::nonNull)
            .toList();
    NodeQueries.Poll poll = router.queries().askForShardSizes(asked);
    ofRunningCommand =
        new PendingRequest.Condition() {
          private @Nullable Edit edit;

          @Override
          public boolean isMet(PendingRequest request) {
            if (edit == null && poll.isComplete()) {
              try {
                TableCommand change = command.apply(NodeQueries.shardSizes(poll));
                edit = new Edit(_ -> change, isDone, () -> null, () -> {});
              } catch (CommandException e) {
                request.fail(e);
                return true;
              }
            }
            return edit != null && edit.isMet(request);
          }
        };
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
        table -> new TableCommand.Define(table.definitions().number(), changes),
        table ->
            changes.entrySet().stream()
                .allMatch(each ->
                    each.getValue()
                        .equals(table.definitions().value().getOrDefault(each.getKey(), ""))),
        then,
        undo);
  }

  private final class Edit implements PendingRequest.Condition {
    private final Function<OwnershipTable, TableCommand> command;
    private final Predicate<OwnershipTable> isDone;
    private final Supplier<PendingRequest.@Nullable Condition> then;
    private final Runnable undo;
    private final long startedMs = peers.now();
    private PendingRequest.@Nullable Condition next;
    private long proposedMs;

    Edit(
        Function<OwnershipTable, TableCommand> command,
        Predicate<OwnershipTable> isDone,
        Supplier<PendingRequest.@Nullable Condition> then,
        Runnable undo) {
      this.command = command;
      this.isDone = isDone;
      this.then = then;
      this.undo = undo;
      propose();
    }

    private void propose() {
      proposedMs = peers.now();
      if (peers.hasJoined()) {
        proposals.accept(command.apply(peers.table()));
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
