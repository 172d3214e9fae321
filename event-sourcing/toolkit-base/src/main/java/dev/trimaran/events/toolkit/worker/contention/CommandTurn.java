package dev.trimaran.events.toolkit.worker.contention;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Selection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the commands of parallel calls take turns on a stream or a tag, once two of them have
 * conflicted there. Otherwise, each success of n commands would cost up to n decisions, and some
 * commands would run out of attempts. An instance belongs to one command.
 */
public final class CommandTurn implements AutoCloseable {
  private static final Duration VALIDITY = Duration.ofSeconds(2);

  /**
   * A stream, a tag or a type in a log. Each transaction has its own view of the log, so a
   * transaction, which may hold the log's lock, never waits for a turn.
   */
  private record Key(EventLog log, String name) {}

  /** Invariant: {@code commands > 0}. */
  private record Contenders(Gate gate, int commands) {}

  private static final Map<Key, Contenders> CONTENDED = new ConcurrentHashMap<>();

  private final EventLog log;
  private final Selection scope;
  private final List<Permit> held = new ArrayList<>();

  public CommandTurn(EventLog log, Selection scope) {
    this.log = log;
    this.scope = scope;
  }

  /**
   * Returns whether other commands are taking turns, which this command must join before it
   * decides.
   */
  public boolean isNeeded() {
    return held.isEmpty() && isContended() && ParallelCall.current() != null;
  }

  private boolean isContended() {
    return !CONTENDED.isEmpty() && keys().stream().anyMatch(CONTENDED::containsKey);
  }

  /**
   * Waits for the turn, and returns false if the command already has it or needs none. A command
   * outside a parallel call starts no queue. It takes the next turn in an existing queue, whose
   * commands would leave it no gap.
   */
  public boolean take() {
    ParallelCall call = ParallelCall.current();
    if (!held.isEmpty() || (call == null && !isContended())) {
      return false;
    }
    for (Key key : keys()) {
      Contenders contenders =
          CONTENDED.merge(
              key,
              new Contenders(new Gate(1, VALIDITY), 1),
              (known, _) -> new Contenders(known.gate(), known.commands() + 1));
      held.add(() -> leave(key));
      held.add(call == null ? contenders.gate().enterUrgently() : call.enter(contenders.gate()));
    }
    return true;
  }

  private static void leave(Key key) {
    CONTENDED.computeIfPresent(
        key,
        (_, known) ->
            known.commands() == 1 ? null : new Contenders(known.gate(), known.commands() - 1));
  }

  /** The keys are sorted, so that two commands never wait for each other. */
  private List<Key> keys() {
    List<String> names =
        switch (scope) {
          case Selection.Stream(String name) -> List.of(name);
          case Selection.Matching(var query) ->
              query.items().stream()
                  .flatMap(item -> (item.tags().isEmpty() ? item.types() : item.tags()).stream())
                  .distinct()
                  .sorted()
                  .toList();
        };
    return names.isEmpty()
        ? List.of(new Key(log, ""))
        : names.stream().map(name -> new Key(log, name)).toList();
  }

  @Override
  public void close() {
    held.forEach(Permit::close);
    held.clear();
  }
}
