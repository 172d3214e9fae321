package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Identity;
import dev.trimaran.cache.core.protocol.session.Outbox;

/**
 * Receives the engine's replies for an in-process client, which has no network connection. The last
 * reply is retained for the caller to read.
 */
final class LocalOutbox implements Outbox {

  private final Reply reply = new Reply();
  private Runnable onUnblocked = () -> {};

  /** Opens a client with full permissions, even if other clients must authenticate. */
  Client openClient(CacheEngine engine) {
    Client client = engine.open(this);
    client.session().identity(Identity.UNRESTRICTED);
    client.session().authenticated(true);
    return client;
  }

  /** Sets the task to run when the blocked request gets its reply. */
  void onUnblocked(Runnable next) {
    onUnblocked = next;
  }

  @Override
  public Reply reply() {
    return reply;
  }

  @Override
  public void wrote() {}

  @Override
  public void unblocked() {
    Runnable next = onUnblocked;
    onUnblocked = () -> {};
    next.run();
  }

  @Override
  public void close() {}
}
