package dev.trimaran.spring;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.trimaran.testsupport.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Interleaves transactions, synchronized loads, puts, evictions and clears. Each caller has a
 * thread, but the seed selects which caller takes the next step, and a loader pauses between steps.
 * The oracle is a model, because the default cache would block an eviction during a load.
 *
 * <p>A value is a list with the number of the step that created it. Callers modify their lists
 * afterward, which must not affect the cache.
 */
final class InterleavedCalls implements AutoCloseable {
  private static final int STEPS = 1000;
  private static final int CALLERS = 4;

  private static final class Key {
    final String name;

    /** The values that a hit may return. Either of two overlapping loads may be stored. */
    final Set<List<Integer>> values = new HashSet<>();

    /** The loads that are running, or are waiting for their commit. */
    final List<Load> loads = new ArrayList<>();

    /** The transaction whose put is the only pending load or change. Other puts may just evict. */
    @Nullable Caller onlyWriter;

    boolean mustHit;

    Key(String name) {
      this.name = name;
    }
  }

  private final class Load {
    final int value = step;
    final Caller caller;
    final Key key;
    final boolean isShared;
    final CompletableFuture<Boolean> started = new CompletableFuture<>();
    final CompletableFuture<Boolean> released = new CompletableFuture<>();
    final CompletableFuture<List<Integer>> result;
    boolean mayStore = true;
    boolean mustStore;

    Load(Caller caller, Key key) {
      this.caller = caller;
      this.key = key;
      isShared = !caller.defers;
      result = CompletableFuture.supplyAsync(this::read, caller.thread);
    }

    private List<Integer> read() {
      List<Integer> list =
          requireNonNull(
              caller.cache.get(
                  key.name,
                  () -> {
                    started.complete(true);
                    released.get();
                    return new ArrayList<>(List.of(value));
                  }));
      List<Integer> seen = List.copyOf(list);
      list.add(-1);
      return seen;
    }
  }

  private static final class Caller {
    final ExecutorService thread = Executors.newSingleThreadExecutor();
    final List<Runnable> atCommit = new ArrayList<>();

    /** The keys that the transaction has changed, for which it need not use the cache. */
    final Set<Key> changed = new HashSet<>();

    /** The transaction's uncommitted values, which only this caller may receive. */
    final Map<Key, List<Integer>> pending = new HashMap<>();

    final Cache cache;
    @Nullable TransactionStatus transaction;
    @Nullable Load paused;
    boolean isReadOnly;
    boolean defers;

    Caller(Cache cache) {
      this.cache = cache;
    }
  }

  private final Transactions transactions = new Transactions();
  private final List<Key> keys = List.of(new Key("a"), new Key("b"), new Key("c"));
  private final List<Caller> callers = new ArrayList<>();
  private final List<String> history = new ArrayList<>();
  private final Map<String, String> faults = new TreeMap<>();
  private final Random random;
  private final boolean isTransactionAware;
  private int step;

  /** Caller N uses instance N modulo the number of instances. */
  InterleavedCalls(long seed, boolean isTransactionAware, List<Cache> instances) {
    random = new Random(seed);
    this.isTransactionAware = isTransactionAware;
    for (int i = 0; i < CALLERS; i++) {
      callers.add(new Caller(instances.get(i % instances.size())));
    }
  }

  /** Returns the first fault of each kind, with the steps before it. */
  List<String> play() throws Exception {
    for (step = 0; step < STEPS; step++) {
      Caller caller = callers.get(random.nextInt(CALLERS));
      Key key = keys.get(random.nextInt(keys.size()));
      int choice = random.nextInt(20);
      if (caller.paused != null) {
        finish(caller.paused);
      } else if (choice < 6) {
        beginOrEnd(caller);
      } else if (choice < 15 || caller.isReadOnly) {
        read(caller, key);
      } else if (choice < 18) {
        change(caller, "evicts " + key.name, List.of(key), () -> caller.cache.evict(key.name));
      } else if (choice < 19) {
        change(caller, "clears", keys, caller.cache::clear);
      } else {
        put(caller, key);
      }
    }
    return List.copyOf(faults.values());
  }

  private void beginOrEnd(Caller caller) throws Exception {
    TransactionStatus transaction = caller.transaction;
    if (transaction == null) {
      caller.isReadOnly = random.nextInt(3) == 0;
      caller.defers = isTransactionAware && !caller.isReadOnly;
      log(caller, caller.isReadOnly ? "begins read-only" : "begins");
      var definition = new DefaultTransactionDefinition();
      definition.setReadOnly(caller.isReadOnly);
      caller.transaction =
          await(caller.thread.submit(() -> transactions.getTransaction(definition)));
      return;
    }
    if (random.nextInt(4) > 0) {
      log(caller, "commits");
      await(caller.thread.submit(() -> transactions.commit(transaction)));
      caller.atCommit.forEach(Runnable::run);
    } else {
      log(caller, "rolls back");
      await(caller.thread.submit(() -> transactions.rollback(transaction)));
    }
    keys.forEach(key -> key.loads.removeIf(load -> load.caller == caller));
    caller.atCommit.clear();
    caller.changed.clear();
    caller.pending.clear();
    caller.transaction = null;
    caller.isReadOnly = false;
    caller.defers = false;
  }

  private void read(Caller caller, Key key) throws Exception {
    log(caller, "reads " + key.name);
    Load running = key.loads.stream().filter(load -> load.isShared).findFirst().orElse(null);
    var load = new Load(caller, key);
    if (running != null && load.isShared) {
      // The reader may join the running load. The expected result is the same either way.
      Thread.yield();
      finish(running);
    }
    await(CompletableFuture.anyOf(load.started, load.result));
    if (!load.started.isDone()) {
      List<Integer> seen = await(load.result);
      log(caller, "receives " + seen);
      require(seen.size() == 1, "a hit has a caller's later modification");
      List<Integer> value = seen.subList(0, 1);
      require(
          key.values.contains(value) || value.equals(caller.pending.get(key)),
          "a hit is stale or uncommitted");
      return;
    }
    log(caller, "starts loading " + key.name);
    require(!key.mustHit || caller.changed.contains(key), "a miss instead of a hit");
    load.mustStore = isIdle(key);
    disturb(key);
    key.loads.add(load);
    caller.paused = load;
  }

  private boolean isIdle(Key key) {
    return key.loads.isEmpty() && callers.stream().noneMatch(each -> each.changed.contains(key));
  }

  /** The cache may discard a value whose load or transaction overlaps another load or change. */
  private static void disturb(Key key) {
    key.onlyWriter = null;
    key.loads.forEach(load -> load.mustStore = false);
  }

  private void finish(Load load) throws Exception {
    log(load.caller, "finishes loading " + load.key.name);
    load.released.complete(true);
    require(await(load.result).equals(List.of(load.value)), "a loader's result was replaced");
    load.caller.paused = null;
    if (load.caller.defers) {
      load.caller.pending.put(load.key, List.of(load.value));
    }
    apply(
        load.caller,
        () -> {
          load.key.loads.remove(load);
          if (load.mayStore) {
            load.key.values.add(List.of(load.value));
            load.key.mustHit |= load.mustStore;
          }
        });
  }

  private void put(Caller caller, Key key) throws Exception {
    List<Integer> value = List.of(step);
    List<Integer> list = new ArrayList<>(value);
    boolean wasIdle = isIdle(key);
    change(caller, "puts " + key.name, List.of(key), () -> caller.cache.put(key.name, list));
    list.add(-1);
    if (caller.defers) {
      caller.pending.put(key, value);
      key.onlyWriter = wasIdle ? caller : null;
    }
    apply(
        caller,
        () -> {
          key.values.add(value);
          key.mustHit = !caller.defers || key.onlyWriter == caller;
        });
  }

  private void change(Caller caller, String action, List<Key> changed, Runnable call)
      throws Exception {
    log(caller, action);
    await(caller.thread.submit(call));
    changed.forEach(InterleavedCalls::disturb);
    changed.forEach(caller.pending::remove);
    if (caller.defers) {
      caller.changed.addAll(changed);
    }
    apply(caller, () -> changed.forEach(key -> invalidate(caller, key)));
  }

  private static void invalidate(Caller caller, Key key) {
    key.values.clear();
    key.mustHit = false;
    for (Load load : key.loads) {
      // The caller's remaining loads began after this change, and have seen its data.
      if (load.caller != caller) {
        load.mayStore = false;
      }
    }
  }

  private static void apply(Caller caller, Runnable effect) {
    if (caller.defers) {
      caller.atCommit.add(effect);
    } else {
      effect.run();
    }
  }

  private void log(Caller caller, String action) {
    history.add(
        step
            + ": caller "
            + callers.indexOf(caller)
            + (caller.defers ? " (writing) " : " ")
            + action);
  }

  private void require(boolean holds, String fault) {
    if (!holds) {
      List<String> recent = history.subList(Math.max(0, history.size() - 25), history.size());
      faults.putIfAbsent(fault, fault + " after " + recent);
    }
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.get(Await.TIMEOUT.toSeconds(), SECONDS);
  }

  @Override
  public void close() {
    callers.forEach(caller -> caller.thread.shutdownNow());
    callers.forEach(caller -> caller.thread.close());
  }

  /** Spring's transaction synchronization, without a database. */
  private static final class Transactions extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;

    @Override
    protected Object doGetTransaction() {
      return new Object();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }
}
