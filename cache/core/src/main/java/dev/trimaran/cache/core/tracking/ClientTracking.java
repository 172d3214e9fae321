package dev.trimaran.cache.core.tracking;

import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.session.Session;
import java.util.TreeSet;

/** The tracking options and state of one client. */
public final class ClientTracking {

  final Session session;
  final TreeSet<Name> prefixes = new TreeSet<>();
  boolean on;
  TrackingOptions options = TrackingOptions.NONE;

  /** Whether {@code CLIENT CACHING} applies to the next request or transaction. */
  boolean caching;

  /** Whether a message could not be delivered because the redirection target had disconnected. */
  boolean broken;

  public ClientTracking(Session session) {
    this.session = session;
  }

  /** Returns whether tracking is enabled. */
  public boolean isOn() {
    return on;
  }

  /** Returns whether the keys read by the current request should be tracked. */
  boolean remembers() {
    return on
        && !options.broadcast()
        && (!options.optIn() || caching)
        && (!options.optOut() || !caching);
  }

  /**
   * Returns the ID of the client that receives the messages: 0 if they are not redirected, or -1 if
   * tracking is off.
   */
  public long redirection() {
    return on ? options.redirect() : -1;
  }

  /** Returns the tracking letters for the {@code flags} field of {@code CLIENT LIST}. */
  public String flags() {
    return (on ? "t" : "") + (broken ? "R" : "") + (on && options.broadcast() ? "B" : "");
  }
}
