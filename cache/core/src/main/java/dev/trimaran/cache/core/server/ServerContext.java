package dev.trimaran.cache.core.server;

import dev.trimaran.cache.core.command.CommandTable;
import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.pubsub.PubSub;
import dev.trimaran.cache.core.script.Interpreter;
import dev.trimaran.cache.core.script.Libraries;
import dev.trimaran.cache.core.script.ScriptCache;
import dev.trimaran.cache.core.session.Sessions;
import dev.trimaran.cache.core.settings.Settings;
import dev.trimaran.cache.core.tracking.Tracking;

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
