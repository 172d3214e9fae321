package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.acl.Revocation;
import dev.trimaran.cache.core.commands.acl.User;
import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.session.Sessions;

/**
 * Disconnects clients that have lost their permissions. A client is disconnected if its user is
 * deleted, or if it is subscribed to a channel that its user may no longer access.
 */
record Revocations(Sessions sessions, PubSub pubSub) implements Revocation {

  @Override
  public void onUserRemoved(String user) {
    sessions.ofUser(user).forEach(this::disconnect);
  }

  @Override
  public void onChannelsRevoked(String user) {
    for (Session session : sessions.ofUser(user)) {
      if (session.identity() instanceof User current
          && session.clientState() instanceof Client client
          && !client.subscriptions().areAllowed(current::maySubscribe)) {
        disconnect(session);
      }
    }
  }

  /**
   * Closes a client's connection after its pending replies have been sent. Because sending them can
   * take a long time, this method cancels the client's subscriptions immediately.
   */
  private void disconnect(Session session) {
    if (session.clientState() instanceof Client client) {
      pubSub.removeSubscriber(client);
    }
    session.close();
  }
}
