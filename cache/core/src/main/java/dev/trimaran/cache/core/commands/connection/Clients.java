package dev.trimaran.cache.core.commands.connection;

import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Identity;
import dev.trimaran.cache.core.protocol.session.Session;
import org.jspecify.annotations.Nullable;

/** The engine operations that the connection commands need. */
public interface Clients {

  /**
   * Discards a session's open transaction, cancels its subscriptions, and turns off client tracking
   * and {@code MONITOR} mode.
   */
  void reset(Session session);

  /**
   * Unblocks the session's blocked request. Returns false if the session has no blocked request.
   */
  boolean unblock(Session session, boolean asError);

  /** Pauses all requests, or only writes, until {@code untilMs}. A value of 0 ends the pause. */
  void pause(long untilMs, boolean writesOnly);

  /** Returns the user with this name and password, or null. */
  @Nullable Identity authenticate(String user, byte[] password, Session session);

  /**
   * Returns whether the default user has no password, so that new clients are already
   * authenticated.
   */
  boolean allowsAnonymous();

  /** Returns the default user, which is the initial user of every connection. */
  Identity defaultUser();

  /** Returns whether a user with this name exists. */
  boolean hasUser(String name);

  /** Returns the consistency levels for clients that have not set their own. */
  Consistency defaultConsistency();
}
