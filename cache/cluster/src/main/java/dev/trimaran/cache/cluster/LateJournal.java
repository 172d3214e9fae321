package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.replication.Units;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Breaks a cycle in construction: the engine needs a journal, and the real journal needs the
 * engine.
 */
final class LateJournal implements Journal {

  private @Nullable Units units;

  void to(Units made) {
    units = made;
  }

  private Units units() {
    return Objects.requireNonNull(
        units, "the store must not be modified while the cluster node is being constructed");
  }

  @Override
  public void append(int database, Arguments request) {
    units().append(database, request);
  }

  @Override
  public void removed(int database, Arguments request) {
    units().removed(database, request);
  }

  @Override
  public void admit(long bytes, boolean growsData) {
    units().admit(bytes, growsData);
  }

  @Override
  public void begin() {
    units().begin();
  }

  @Override
  public void end() {
    units().end();
  }

  @Override
  public void beforeChange(CommandSpec spec, int database, Arguments request) {
    units().beforeChange(spec, database, request);
  }

  @Override
  public void beforeChange(Keyspace keys, byte[] key, int offset, int length) {
    units().beforeChange(keys, key, offset, length);
  }

  @Override
  public void beforeFlush(int database) {
    units().beforeFlush(database);
  }
}
