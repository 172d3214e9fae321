package dev.trimaran.cache.node.execution;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.node.persistence.Persistence;
import org.jspecify.annotations.Nullable;

/**
 * Forwards changes to {@link Persistence} once it is attached. It is attached only after the
 * replay, because replayed requests are already in the log.
 */
final class PersistenceJournal implements Journal {

  private @Nullable Persistence persistence;
  private @Nullable Databases databases;

  private int depth;

  void to(Persistence active, Databases all) {
    persistence = active;
    databases = all;
  }

  @Override
  public void append(int database, Arguments request) {
    if (persistence != null && databases != null) {
      persistence.append(databases.now(), database, request);
    }
  }

  /**
   * Marks the start of a unit. One request's changes always share a frame, so only {@link #abandon}
   * needs the mark.
   */
  @Override
  public void begin() {
    if (depth++ == 0 && persistence != null) {
      persistence.beginUnit();
    }
  }

  @Override
  public void end() {
    depth--;
  }

  /**
   * Discards the unwritten log entries of the running script and its transaction, and stops
   * logging.
   */
  void abandon() {
    if (persistence != null) {
      persistence.dropUnit();
      persistence = null;
    }
  }

  /** Treats each argument as a key; MOVE and COPY may change any database. */
  @Override
  public void changing(CommandSpec spec, int database, Arguments request) {
    Persistence active = persistence;
    Databases all = databases;
    if (active == null || all == null || !active.isWalking()) {
      return;
    }
    boolean elsewhere = spec.name().equals("move") || spec.name().equals("copy");
    for (int number = 0; number < all.count(); number++) {
      if (number == database || elsewhere) {
        for (int i = 1; i < request.count(); i++) {
          active.changing(
              all.database(number), request.array(), request.offset(i), request.length(i));
        }
      }
    }
  }

  @Override
  public void changing(Keyspace keys, byte[] key, int offset, int length) {
    if (persistence != null && persistence.isWalking()) {
      persistence.changing(keys, key, offset, length);
    }
  }

  @Override
  public void emptied(int database) {
    if (persistence != null) {
      persistence.databasesReplaced();
    }
  }
}
