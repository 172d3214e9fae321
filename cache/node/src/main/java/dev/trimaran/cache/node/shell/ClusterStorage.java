package dev.trimaran.cache.node.shell;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.DataFiles;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.replication.Storage;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.node.persistence.DamagedFiles;
import dev.trimaran.cache.node.persistence.Persistence;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives a cluster node access to its log and snapshots. */
final class ClusterStorage implements Storage, DataFiles {

  private final Supplier<CacheEngine> engine;

  /** Null while the files are loading, and on a node without a directory. */
  private @Nullable Persistence persistence;

  private @Nullable DamagedFiles discarded;
  private boolean awaitsLog;

  ClusterStorage(Supplier<CacheEngine> engine) {
    this.engine = engine;
  }

  void attach(@Nullable Persistence active) {
    persistence = active;
    if (active != null) {
      active.history().track(active.durability());
    }
  }

  void discarded(@Nullable DamagedFiles files) {
    discarded = files;
  }

  @Override
  public void append(byte[] bytes, int offset, int length) {
    if (persistence != null) {
      persistence.appendRecord(bytes, offset, length);
    }
  }

  @Override
  public DiskState diskState() {
    return DiskStates.of(persistence, engine.get());
  }

  @Override
  public long appended() {
    return persistence == null ? 0 : persistence.appended();
  }

  @Override
  public boolean isLogged(long records) {
    boolean isLogged = persistence == null || persistence.isLogged(records);
    awaitsLog |= !isLogged;
    return isLogged;
  }

  /** Returns whether the node has had to wait for the log since the last call. */
  boolean pollAwaitsLog() {
    boolean result = awaitsLog;
    awaitsLog = false;
    return result;
  }

  @Override
  public boolean isOverflowing() {
    return persistence != null && persistence.buffers().isLogOverflowing();
  }

  @Override
  public boolean isLogging() {
    return persistence != null && persistence.isLogging();
  }

  @Override
  public boolean isBehind() {
    boolean isBehind =
        persistence != null && persistence.buffers().isLogBehind() && !persistence.isFull();
    awaitsLog |= isBehind;
    return isBehind;
  }

  @Override
  public boolean mayHaveData() {
    return persistence != null && persistence.mayHaveData();
  }

  @Override
  public Log logAtStart() {
    return persistence == null ? Log.NONE : persistence.history().logAtStart();
  }

  @Override
  public boolean wereCurrentAtStart() {
    return persistence != null && persistence.history().wereCurrentAtStart();
  }

  @Override
  public void markCurrent() {
    if (persistence != null) {
      persistence.history().markCurrent();
    }
  }

  @Override
  public @Nullable String setAside() {
    return persistence == null ? null : persistence.setAside();
  }

  @Override
  public @Nullable String discardedFiles() {
    return discarded == null ? null : discarded.path();
  }

  @Override
  public void deleteDiscardedFiles() {
    requireNonNull(discarded).delete();
    discarded = null;
  }

  @Override
  public @Nullable BooleanSupplier syncBarrier() {
    Persistence active = persistence;
    return active != null && active.durability().appendOnly() ? active.syncBarrier() : null;
  }

  @Override
  public boolean isTakingSnapshot() {
    return persistence != null && persistence.isWalking();
  }

  @Override
  public void replaced() {
    if (persistence != null) {
      persistence.databasesReplaced();
    }
  }

  @Override
  public BooleanSupplier saveBarrier() {
    return persistence == null ? () -> true : persistence.saveBarrier();
  }

  @Override
  public void save() {
    if (persistence != null) {
      persistence.saveReplicas();
    }
  }

  @Override
  public void cancelSave() {
    if (persistence != null && persistence.isWalking()) {
      persistence.cancelReplicaSave();
    }
  }
}
