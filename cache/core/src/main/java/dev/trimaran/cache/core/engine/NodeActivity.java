package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.server.Monitors;
import dev.trimaran.cache.core.commands.server.NodeTotals;
import dev.trimaran.cache.core.model.CommandErrors;

/**
 * The activity of one engine's clients. A cluster reads this on every node, so that commands such
 * as {@code PUBSUB}, {@code MONITOR} and {@code INFO} can describe the whole cluster.
 */
public final class NodeActivity {

  private final CacheEngine engine;

  public NodeActivity(CacheEngine engine) {
    this.engine = engine;
  }

  public PubSub pubSub() {
    return engine.pubSub();
  }

  public Monitors monitors() {
    return engine.observer().monitors;
  }

  public NodeTotals totals() {
    return NodeTotals.of(engine.sessions(), engine.databases());
  }

  /** Returns whether the client with this ID is connected to this node. */
  public boolean hasClient(long id) {
    return engine.sessions().byId(id) != null;
  }

  /** Returns whether a function, rather than an {@code EVAL} script, has run for too long. */
  public boolean isFunctionBusy() {
    return engine.scriptRun().busyError() == CommandErrors.FUNCTION_BUSY;
  }
}
