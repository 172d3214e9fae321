package dev.trimaran.client;

import dev.trimaran.client.api.Statistics;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.Session;

/** The metrics of a client. */
record ClientStatistics(Store store, Session session) implements Statistics {
  @Override
  public long requests() {
    return store.counts().requests();
  }

  @Override
  public long failedRequests() {
    return store.counts().failures();
  }

  @Override
  public long unknownOutcomes() {
    return store.counts().unknownOutcomes();
  }

  @Override
  public long lostSessions() {
    return session.losses();
  }

  @Override
  public String toString() {
    return "Statistics[requests=%s, failedRequests=%s, unknownOutcomes=%s, lostSessions=%s]"
        .formatted(requests(), failedRequests(), unknownOutcomes(), lostSessions());
  }
}
