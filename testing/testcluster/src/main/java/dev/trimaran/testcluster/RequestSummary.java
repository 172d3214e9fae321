package dev.trimaran.testcluster;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Lists distinct requests for an error message, in bounded memory. */
final class RequestSummary {

  private static final int MAX_LISTED = 30;

  /** Keeps a poll with changing arguments from filling the list. */
  private static final int MAX_PER_COMMAND = 5;

  private final Set<String> listed = new LinkedHashSet<>();
  private long omitted;

  synchronized void add(String text) {
    String command = text.split(" ", 2)[0] + " ";
    if (listed.size() < MAX_LISTED
        && listed.stream().filter(other -> other.startsWith(command)).count() < MAX_PER_COMMAND) {
      listed.add(text);
    } else if (!listed.contains(text)) {
      omitted++;
    }
  }

  @Override
  public synchronized String toString() {
    return listed.isEmpty()
        ? "none"
        : String.join(", ", listed) + (omitted == 0 ? "" : " and " + omitted + " more");
  }

  static RequestSummary of(List<Call> calls) {
    var summary = new RequestSummary();
    calls.forEach(call -> summary.add(call.text()));
    return summary;
  }
}
