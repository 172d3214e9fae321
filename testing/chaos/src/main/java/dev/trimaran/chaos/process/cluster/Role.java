package dev.trimaran.chaos.process.cluster;

import java.util.Locale;

/** One of the three systems that a node can run. */
public enum Role {
  KV,
  CACHE,
  EVENTS;

  /** Returns the name as written in the server's {@code --roles} flag. */
  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }
}
