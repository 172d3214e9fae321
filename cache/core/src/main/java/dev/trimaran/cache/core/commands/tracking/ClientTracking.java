package dev.trimaran.cache.core.commands.tracking;

import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.TreeSet;

/** The tracking options and state of one client. */
public final class ClientTracking {

  final Session session;
  final TreeSet<Name> prefixes = new TreeSet<>();
  boolean on;
  TrackingOptions options = TrackingOptions.NONE;

  /** Whether {@code CLIENT CACHING} applies to the next request or transaction. */
  boolean caching;

  /**
   * Whether an invalidation message was lost. This happens if this client redirects its messages to
   * another client, and that client has disconnected.
   */
  boolean redirectBroken;

  public ClientTracking(Session session) {
    this.session = session;
  }

  /** Returns whether tracking is enabled. */
  public boolean isOn() {
    return on;
  }

  /** Returns whether the keys read by the current request should be tracked. */
  boolean shouldTrackReads() {
    return on
        && !options.broadcast()
        && (!options.optIn() || caching)
        && (!options.optOut() || !caching);
  }

  /**
   * Returns the ID of the client to which invalidation messages are redirected. Returns 0 if the
   * messages are not redirected, and -1 if tracking is off.
   */
  public long redirection() {
    return on ? options.redirect() : -1;
  }

  /** Returns the tracking letters for the {@code flags} field of {@code CLIENT LIST}. */
  public String flags() {
    return (on ? "t" : "") + (redirectBroken ? "R" : "") + (on && options.broadcast() ? "B" : "");
  }
}
