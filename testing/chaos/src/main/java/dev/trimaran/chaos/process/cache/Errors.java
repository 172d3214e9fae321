package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.resp.ErrorReply;
import dev.trimaran.chaos.process.run.Findings;
import java.io.IOException;
import java.io.StreamCorruptedException;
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
  private static final String UNANSWERED = "unanswered";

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
            case "CLUSTERDOWN", "NOREPLICAS", "LOADING", "MISCONF" -> true;
            case "MOVED" -> onClusterPort;
            default -> false;
          };
      if (!rejected && !reply.text().startsWith(UNKNOWN_OUTCOME)) {
        undocumented.add(reply.text());
      }
    } else if (failure instanceof SocketTimeoutException) {
      kind = UNANSWERED;
    } else if (failure instanceof StreamCorruptedException) {
      kind = "malformed";
      undocumented.add(failure.toString());
    }
    counts.merge(kind, 1, Integer::sum);
    return rejected;
  }

  synchronized SortedMap<String, Integer> counts() {
    return new TreeMap<>(counts);
  }

  /** A timeout is no violation, because a lost request looks the same as a slow machine. */
  synchronized Findings findings() {
    return new Findings(
        undocumented.stream().map(text -> "an error that is not documented: " + text).toList(),
        counts.containsKey(UNANSWERED)
            ? List.of(counts.get(UNANSWERED) + " requests timed out without a reply")
            : List.of());
  }
}
