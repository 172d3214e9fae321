package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.connection.Clients;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Identity;
import dev.trimaran.cache.core.protocol.session.Session;
import org.jspecify.annotations.Nullable;

/** Lets the connection commands act on clients and users. */
final class ClientActions implements Clients {

  private final CacheEngine engine;
  private final Users users;
  private final PausedRequests pauses;

  ClientActions(CacheEngine engine, Users users, PausedRequests pauses) {
    this.engine = engine;
    this.users = users;
    this.pauses = pauses;
  }

  @Override
  public void reset(Session session) {
    if (session.clientState() instanceof Client client) {
      engine.reset(client);
    }
  }

  @Override
  public boolean unblock(Session session, boolean asError) {
    return session.clientState() instanceof Client client
        && (engine.runner().unblock(client, asError) || session.outbox().unblockRemote(asError));
  }

  @Override
  public void pause(long untilMs, boolean writesOnly) {
    if (untilMs == 0) {
      pauses.end();
    } else {
      pauses.pause(untilMs, writesOnly, engine.databases().now());
    }
  }

  @Override
  public @Nullable Identity authenticate(String user, byte[] password, Session session) {
    return users.authenticate(user, password, session, engine.databases().now());
  }

  @Override
  public boolean allowsAnonymous() {
    return users.allowsAnonymous();
  }

  @Override
  public Identity defaultUser() {
    return users.defaultUser();
  }

  @Override
  public boolean hasUser(String name) {
    return users.byName(name) != null;
  }

  @Override
  public Consistency defaultConsistency() {
    return engine.otherNodes().defaultConsistency();
  }
}
