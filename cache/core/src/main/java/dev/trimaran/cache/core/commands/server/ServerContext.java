package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.script.Libraries;
import dev.trimaran.cache.core.commands.script.ScriptCache;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.tracking.Tracking;
import dev.trimaran.cache.core.protocol.session.Sessions;
import dev.trimaran.cache.core.store.keyspace.Databases;

/**
 * The dependencies of the server commands.
 *
 * @param counters the engine's statistics
 */
public record ServerContext(
    Databases databases,
    CommandTable table,
    Sessions sessions,
    Settings settings,
    PubSub pubSub,
    Tracking tracking,
    Counters counters,
    HostProcess process,
    Scripts scripts) {

  /** The scripts and functions that clients have loaded, and the interpreter that runs them. */
  public record Scripts(ScriptCache cache, Libraries libraries, Interpreter interpreter) {}
}
