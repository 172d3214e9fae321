package dev.trimaran.cache.core.commands.connection;

import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.ClientState;
import dev.trimaran.cache.core.protocol.session.Session;

/**
 * The subscribed mode of RESP2. A client with subscriptions may send only subscription commands,
 * because the client could not distinguish the replies to other commands from published messages.
 */
public final class SubscribedMode {

  private SubscribedMode() {}

  /** Returns whether the client is in subscribed mode. */
  public static boolean isActive(Session session, Reply reply) {
    ClientState clientState = session.clientState();
    return !reply.resp3()
        && clientState.channels() + clientState.patterns() + clientState.shards() > 0;
  }
}
