package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.server.HostProcess;
import dev.trimaran.cache.core.engine.AllCommands;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.EngineContext;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.lua.LuaInterpreter;
import dev.trimaran.cache.node.persistence.Persistence;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Implements {@code DEBUG LOADAOF}, which reloads a running cache from its snapshot and append-only
 * log. The files are replayed on a separate engine for three reasons: its clock can be set to the
 * timestamps in the log, it has no blocked or subscribed clients to notify, and a corrupt file
 * cannot affect the running cache.
 */
final class LogLoader {

  private static final CommandException SWITCHING =
      new CommandException(
          "ERR the append-only log is still being enabled; try again when that has completed");

  private static final CommandException NO_MEMORY =
      new CommandException(
          "OOM the heap has no room to load the log in addition to the current keys");

  private final Persistence persistence;
  private final StoreConfig config;
  private final Clock clock;
  private final Randomness randomness;
  private final HeapShare heap;

  /**
   * Creates a loader.
   *
   * @param config the configuration of a store without a memory limit
   */
  LogLoader(
      Persistence persistence,
      StoreConfig config,
      Clock clock,
      Randomness randomness,
      HeapShare heap) {
    this.heap = heap;
    this.persistence = persistence;
    this.config = config;
    this.clock = clock;
    this.randomness = randomness;
  }

  private void check(CacheEngine engine) {
    if (!heap.hasRoom(engine.databases().usedBytes())) {
      throw NO_MEMORY;
    }
  }

  /** Loads the files into new databases. This method blocks while it reads the files. */
  Databases read() {
    if (persistence.isSwitching()) {
      throw SWITCHING;
    }
    try (LuaInterpreter interpreter = new LuaInterpreter(randomness, heap::hasRoom)) {
      return read(interpreter);
    }
  }

  private Databases read(Interpreter interpreter) {
    ValueLimits limits = new ValueLimits();
    AtomicLong versions = new AtomicLong();
    CacheEngine engine =
        new CacheEngine(
            listener -> new Store(config, listener, versions::incrementAndGet, randomness),
            AllCommands.table(limits),
            limits,
            new EngineContext(
                randomness, new PersistenceJournal(), () -> 0, HostProcess.NONE, interpreter));
    EngineReplayer replayer = new EngineReplayer(engine, () -> check(engine));
    try {
      persistence.read(replayer);
    } catch (IOException e) {
      throw new CommandException(
          "ERR the append-only log cannot be read, and no keys were changed: " + e.getMessage());
    }
    engine.databases().now(clock.currentTimeMillis());
    return engine.databases();
  }
}
