package dev.trimaran.events.toolkit.worker.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a core over a list of events. Calls return only when the test says so. The timestamp of an
 * event is ten times its position.
 */
final class ScriptedShell {
  static final int PAGE = 1_024;
  static final long CLOSE_TIMEOUT_MS = 2_000;
  private static final long WALL_US = 1_000_000_000;
  private static final List<String> TYPES = List.of("event");
  private static final Result.Threw FAILURE =
      new Result.Threw(new Exception(), "failed", "", false);

  private record Data() implements Payload.Event {}

  private record Running(long id, Item item) {}

  final List<Item> log = new ArrayList<>();
  final List<Item> timers = new ArrayList<>();
  final List<Item> unfinished = new ArrayList<>();
  final List<StoredBacklog> backlogs = new ArrayList<>();
  final List<WorkerInput.Retry> requests = new ArrayList<>();
  final WorkerCore core;
  long eventBytes = 100;
  long position;

  /** Whether the worker follows none of the log's events. */
  boolean ignoresEvents;

  /** Whether a commit waits for {@link #endCommit}. */
  boolean holdsCommits;

  /** The positions of all reads. A read fails once at each position in {@link #failingReads}. */
  final List<Long> reads = new ArrayList<>();

  final List<Long> failingReads = new ArrayList<>();

  final List<Task.Save> saves = new ArrayList<>();

  private final Deque<WorkerEffect.Start> commits = new ArrayDeque<>();
  private final Map<String, Running> running = new LinkedHashMap<>();
  private final List<Long> waits = new ArrayList<>();
  private @Nullable Checkpoint saved;
  private long nowMs;

  ScriptedShell(Settings.Mode mode, int concurrency) {
    core =
        new WorkerCore(
            new Settings(
                mode,
                TYPES,
                Versions.UNKNOWN,
                10_000,
                Settings.NEVER,
                CLOSE_TIMEOUT_MS,
                attempts -> Settings.NEVER,
                concurrency));
  }

  static Item event(String key, long position) {
    return new Item(key, key, position, 10 * position, "event", new Data());
  }

  static Item deadline(String key, long dueUs) {
    return new Item(key, key, 0, dueUs, "deadline", new Data());
  }

  /** Appends one event for each key. */
  ScriptedShell append(String... keys) {
    Stream.of(keys).forEach(key -> log.add(event(key, log.size())));
    return this;
  }

  ScriptedShell appendUnreadable(String stream) {
    log.add(
        new Item(
            stream,
            stream,
            log.size(),
            10L * log.size(),
            "event",
            new Payload.Unreadable(FAILURE)));
    return this;
  }

  /** Lets enough time pass for a read and a checkpoint. */
  ScriptedShell tick() {
    return tick(250).tick(250);
  }

  ScriptedShell tick(long elapsedMs) {
    nowMs += elapsedMs;
    accept(new WorkerInput.Tick(List.of(), Set.of()));
    nowMs += 100;
    List<Long> ended = List.copyOf(waits);
    waits.clear();
    ended.forEach(id -> accept(new WorkerInput.Done(id, Result.OK)));
    return this;
  }

  /** Returns the running calls: {@code a3} for an event, and {@code a!} for another input. */
  List<String> calls() {
    return running.values().stream()
        .map(Running::item)
        .map(item -> item.key() + (TYPES.contains(item.type()) ? item.position() : "!"))
        .sorted()
        .toList();
  }

  List<String> keys() {
    return List.copyOf(running.keySet());
  }

  ScriptedShell succeed(String key, Item... deadlines) {
    return end(key, new Result.Called(List.of(deadlines), 0));
  }

  ScriptedShell fail(String key) {
    return end(key, FAILURE);
  }

  ScriptedShell end(String key, Result result) {
    Running call = Objects.requireNonNull(running.remove(key), key + " has no call");
    return accept(new WorkerInput.Done(call.id(), result));
  }

  ScriptedShell endCommit() {
    WorkerEffect.Start commit = commits.remove();
    return accept(new WorkerInput.Done(commit.id(), execute(commit.task())));
  }

  /** Saves and returns a checkpoint. */
  Checkpoint checkpoint() {
    accept(new WorkerInput.Flush());
    return Objects.requireNonNull(saved);
  }

  ScriptedShell accept(WorkerInput first) {
    Deque<WorkerInput> inputs = new ArrayDeque<>(List.of(first));
    while (!inputs.isEmpty()) {
      for (WorkerEffect effect : core.step(inputs.remove(), nowMs, WALL_US)) {
        if (!(effect instanceof WorkerEffect.Start(long id, Task task))) {
          continue;
        }
        if (task instanceof Task.Call call) {
          assertThat(running.put(call.item().key(), new Running(id, call.item()))).isNull();
        } else if (task instanceof Task.Commit && holdsCommits) {
          commits.add(new WorkerEffect.Start(id, task));
        } else if (task instanceof Task.Await) {
          waits.add(id);
        } else {
          inputs.add(new WorkerInput.Done(id, execute(task)));
        }
      }
    }
    return this;
  }

  private Result execute(Task task) {
    return switch (task) {
      case Task.Observe() -> new Result.Observed("", false, 0, false, TYPES);
      case Task.Poll _ -> new Result.Polled(List.of());
      case Task.Load() ->
          new Result.Loaded(
              List.of(Coverage.at(position, TYPES)),
              backlogs,
              timers,
              unfinished,
              true,
              List.of(),
              requests);
      case Task.Fetch fetch -> {
        reads.add(fetch.from());
        if (failingReads.remove(Long.valueOf(fetch.from()))) {
          yield new Result.Failed(new Exception(), Result.Recovery.REPEAT);
        }
        int next = (int) Math.min(log.size(), fetch.from() + PAGE);
        yield page(
            ignoresEvents ? List.of() : List.copyOf(log.subList((int) fetch.from(), next)), next);
      }
      case Task.Commit commit -> {
        position = commit.next();
        yield new Result.Committed(commit.items().size());
      }
      case Task.FetchBacklog fetch ->
          page(
              log.stream()
                  .limit(fetch.last() + 1)
                  .skip(fetch.backlog().position() + (fetch.skip() ? 1 : 0))
                  .filter(item -> item.key().equals(fetch.backlog().key()))
                  .toList(),
              fetch.last() + 1);
      case Task.FetchReleased fetch ->
          page(List.copyOf(log.subList((int) fetch.from(), (int) fetch.before())), fetch.before());
      case Task.Save save -> {
        saved = save.checkpoint();
        saves.add(save);
        yield Result.OK;
      }
      default -> Result.OK;
    };
  }

  private Result page(List<Item> items, long next) {
    return new Result.Fetched(
        items, items.size(), eventBytes * items.size(), next, log.size(), WALL_US);
  }
}
