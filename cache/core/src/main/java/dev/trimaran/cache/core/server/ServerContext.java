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
 * @param counters and what has been counted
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

  /** The code that clients have brought, and the interpreter that holds it. */
  public record Scripts(ScriptCache cache, Libraries libraries, Interpreter interpreter) {}
}
