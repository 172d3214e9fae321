package dev.trimaran.cache.core.connection;

import dev.trimaran.cache.core.session.Consistency;
import dev.trimaran.cache.core.session.Identity;
import dev.trimaran.cache.core.session.Session;
import org.jspecify.annotations.Nullable;

/** The actions on clients that the connection commands need of the engine. */
public interface Clients {

  /** Ends transaction, subscriptions, tracking and monitoring of a session. */
  void reset(Session session);

  /** Ends the wait of a blocked request; returns whether there was one. */
  boolean unblock(Session session, boolean asError);

  /** Pauses all requests, or only writes, until then; 0 ends the pause. */
  void pause(long untilMs, boolean writesOnly);

  /** The user of that name and password, or null. */
  @Nullable Identity authenticate(String user, byte[] password, Session session);

  /** Whether the default user has no password, so that a client begins authenticated. */
  boolean open();

  /** The user a connection begins as. */
  Identity defaultUser();

  /** Whether there is a user of that name. */
  boolean knowsUser(String name);

  /** The levels of clients that have asked for none. */
  Consistency usualConsistency();
}
