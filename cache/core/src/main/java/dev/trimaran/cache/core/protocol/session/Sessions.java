package dev.trimaran.cache.core.protocol.session;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The open sessions, in the order in which they connected. */
public final class Sessions {

  private final Map<Long, Session> byId = new LinkedHashMap<>();
  private long opened;

  public void add(Session session) {
    byId.put(session.id(), session);
    opened++;
  }

  public void remove(Session session) {
    byId.remove(session.id(), session);
  }

  public @Nullable Session byId(long id) {
    return byId.get(id);
  }

  public List<Session> all() {
    return new ArrayList<>(byId.values());
  }

  /** Returns the sessions of one user. */
  public List<Session> ofUser(String user) {
    return byId.values().stream()
        .filter(session -> session.identity().name().equals(user))
        .toList();
  }

  public int count() {
    return byId.size();
  }

  /**
   * Returns the number of sessions opened since startup or the last call to {@link #resetCounters}.
   */
  public long opened() {
    return opened;
  }

  public void resetCounters() {
    opened = 0;
  }
}
