package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.CommandException;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the table that a client waits for: users, libraries of functions, and the state of a
 * node. A command makes the first two on its own node, and the table passes them to all others.
 */
public final class TableEdits {

  /** The definition that names the node whose data the cluster has begun with. */
  public static final String ORIGIN = "origin";

  private static final int MOST_BYTES = 1 << 20;

  private final Peers peers;
  private final RoutedEngine engine;
  private final Consumer<TableCommand> proposals;
  private final Notices notices;
  private SortedMap<String, String> applied = new TreeMap<>();
  private PendingRequest.@Nullable Condition last;

  TableEdits(Peers peers, RoutedEngine engine, Consumer<TableCommand> proposals, Notices notices) {
    this.peers = peers;
    this.engine = engine;
    this.proposals = proposals;
    this.notices = notices;
  }

  /** The reply to the running command waits until the table has accepted another. */
  public void await(TableCommand command, Predicate<OwnershipTable> isDone) {
    last = new Edit(_ -> command, isDone, () -> {});
  }

  /** What the reply to the command that has just run waits for; null for nothing. */
  PendingRequest.@Nullable Condition take() {
    PendingRequest.Condition condition = last;
    last = null;
    return condition;
  }

  /** A command may have changed users or libraries on this node. */
  void edited(SortedMap<String, String> before) {
    SortedMap<String, String> changes = changes(before, engine.definitions());
    if (changes.isEmpty()) {
      return;
    }
    Runnable undo = () -> define(changes(engine.definitions(), before), changes.keySet());
    long bytes = engine.definitions().values().stream().mapToLong(String::length).sum();
    if (bytes > MOST_BYTES && bytes > before.values().stream().mapToLong(String::length).sum()) {
      undo.run();
      last =
          request -> {
            request.fail(ClusterErrors.TOO_MANY_DEFINITIONS);
            return true;
          };
      return;
    }
    last =
        new Edit(
            table -> new TableCommand.Define(table.definitions().number(), changes),
            table ->
                changes.entrySet().stream()
                    .allMatch(each ->
                        table
                            .definitions()
                            .value()
                            .getOrDefault(each.getKey(), "")
                            .equals(each.getValue())),
            undo);
  }

  /** Gives this node the users and libraries that have changed in the table. */
  void tableChanged() {
    SortedMap<String, String> next = peers.table().definitions().value();
    SortedMap<String, String> changes = changes(applied, next);
    applied = next;
    changes.remove(ORIGIN);
    SortedMap<String, String> own = changes.isEmpty() ? changes : engine.definitions();
    changes
        .entrySet()
        .removeIf(each -> each.getValue().equals(own.getOrDefault(each.getKey(), "")));
    define(changes, changes.keySet());
  }

  private void define(SortedMap<String, String> changes, Set<String> names) {
    changes.keySet().retainAll(Set.copyOf(names));
    try {
      if (!changes.isEmpty()) {
        engine.define(changes);
      }
    } catch (CommandException refused) {
      notices.warn(
          "this node cannot apply the cluster's definitions of "
              + changes.keySet()
              + ": "
              + refused.text());
    }
  }

  private static SortedMap<String, String> changes(
      Map<String, String> before, Map<String, String> after) {
    SortedMap<String, String> changes = new TreeMap<>(after);
    changes.entrySet().removeAll(before.entrySet());
    before.keySet().stream()
        .filter(name -> !after.containsKey(name))
        .forEach(name -> changes.put(name, ""));
    return changes;
  }

  /** Proposes until the table has it, or the client's patience is over. */
  private final class Edit implements PendingRequest.Condition {
    private final Function<OwnershipTable, TableCommand> command;
    private final Predicate<OwnershipTable> isDone;
    private final Runnable undo;
    private long proposedMs;

    Edit(
        Function<OwnershipTable, TableCommand> command,
        Predicate<OwnershipTable> isDone,
        Runnable undo) {
      this.command = command;
      this.isDone = isDone;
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
      if (peers.hasJoined() && isDone.test(peers.table())) {
        request.release();
      } else if (peers.now() - request.sinceMs() >= peers.rules().patienceMs()) {
        undo.run();
        request.fail(ClusterErrors.NO_TABLE);
      } else if (peers.now() - proposedMs >= peers.rules().heartbeatMs()) {
        propose();
      }
      return request.isDone();
    }
  }
}
