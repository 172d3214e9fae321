package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.node.persistence.Persistence;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the cache engine's changes to {@link Persistence}, which writes them to the append-only
 * log. Changes are ignored until {@link #attach} is called. At startup, the stored requests are
 * replayed before that call, so that they are not logged a second time.
 */
final class PersistenceJournal implements Journal {

  private @Nullable Persistence persistence;
  private @Nullable Databases databases;

  private int depth;

  void attach(Persistence active, Databases all) {
    persistence = active;
    databases = all;
  }

  @Override
  public void admit(long bytes, boolean growsData) {
    if (persistence != null && persistence.isLogging()) {
      persistence.buffers().admit(bytes, growsData);
    }
  }

  @Override
  public boolean isRecording() {
    return persistence != null && persistence.isLogging();
  }

  @Override
  public void append(int database, Arguments request) {
    if (persistence != null && databases != null) {
      persistence.append(databases.now(), database, request);
    }
  }

  /**
   * Marks the start of a transaction or script, so that {@link #abandon} can discard its changes.
   * The mark is not needed for atomicity, because all changes of one request are always written in
   * the same frame of the log.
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

  /**
   * Lets a running snapshot save the old values of the entries that a command is about to change.
   * Every argument is treated as a possible key. For MOVE and COPY, the keys are looked up in all
   * databases, because these commands can change any database.
   */
  @Override
  public void beforeChange(CommandSpec spec, int database, Arguments request) {
    Persistence active = persistence;
    Databases all = databases;
    if (active == null || all == null || !active.isWalking()) {
      return;
    }
    boolean crossesDatabases = spec.name().equals("move") || spec.name().equals("copy");
    for (int number = 0; number < all.count(); number++) {
      if (number == database || crossesDatabases) {
        for (int i = 1; i < request.count(); i++) {
          active.changing(
              all.database(number), request.array(), request.offset(i), request.length(i));
        }
      }
    }
  }

  @Override
  public void beforeChange(Keyspace keys, byte[] key, int offset, int length) {
    if (persistence != null && persistence.isWalking()) {
      persistence.changing(keys, key, offset, length);
    }
  }

  @Override
  public void beforeFlush(int database) {
    if (persistence != null) {
      persistence.databasesReplaced();
    }
  }
}
