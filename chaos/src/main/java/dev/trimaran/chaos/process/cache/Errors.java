package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.resp.ErrorReply;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts the errors that clients received, and reports any error that the cache's documentation
 * does not mention. This class is thread-safe.
 */
final class Errors {

  private static final String UNKNOWN_OUTCOME = "ERR the write may or may not last";

  private final SortedMap<String, Integer> counts = new TreeMap<>();
  private final SortedSet<String> undocumented = new TreeSet<>();

  /**
   * Records the failure of a request that was sent.
   *
   * @return whether the request has certainly not been executed
   */
  synchronized boolean recordFailure(IOException failure, boolean onClusterPort) {
    String kind = "closed";
    boolean rejected = false;
    if (failure instanceof ErrorReply reply) {
      kind = reply.text().split(" ", 2)[0];
      rejected =
          switch (kind) {
            case "CLUSTERDOWN", "NOREPLICAS", "LOADING" -> true;
            case "MOVED" -> onClusterPort;
            default -> false;
          };
      if (!rejected && !reply.text().startsWith(UNKNOWN_OUTCOME)) {
        undocumented.add(reply.text());
      }
    } else if (failure instanceof SocketTimeoutException || failure instanceof ProtocolException) {
      kind = "unanswered";
      undocumented.add(failure.toString());
    }
    counts.merge(kind, 1, Integer::sum);
    return rejected;
  }

  synchronized SortedMap<String, Integer> counts() {
    return new TreeMap<>(counts);
  }

  synchronized List<String> violations() {
    return undocumented.stream().map(text -> "an error that is not documented: " + text).toList();
  }
}
