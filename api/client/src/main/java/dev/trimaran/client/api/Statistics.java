package dev.trimaran.client.api;

/**
 * A live view of a client's counters since its creation. Requests are those to the key-value store,
 * including background requests but not session renewals. Each cache has its own statistics.
 */
public interface Statistics {
  /** Returns the number of requests. */
  long requests();

  /** Returns the number of failed requests, including those that the client then repeated. */
  long failedRequests();

  /** Returns how many of the failed requests were writes that received no reply. */
  long unknownOutcomes();

  /** Returns how often the client has lost its session, and with it all locks and registrations. */
  long lostSessions();
}
