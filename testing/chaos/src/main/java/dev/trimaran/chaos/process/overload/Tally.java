package dev.trimaran.chaos.process.overload;

import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the outcomes of the requests of one {@link Load}. This class is thread-safe. */
final class Tally {

  private static final int MAX_KINDS = 200;
  private static final int MAX_KIND_LENGTH = 160;

  /** In KurrentDB's protocol, only this prefix distinguishes overload from an unreachable node. */
  private static final String BUSY = "Server Is Too Busy";

  private final Map<String, Long> errors = new TreeMap<>();
  private long replies;
  private long rejections;
  private long failures;

  synchronized void countReply() {
    replies++;
  }

  synchronized void countError(Throwable error) {
    if (isRejection(error)) {
      rejections++;
    } else {
      failures++;
    }
    String text = String.valueOf(error.getMessage()).replaceAll("\\d+", "N");
    String kind = text.substring(0, Math.min(text.length(), MAX_KIND_LENGTH));
    errors.merge(
        errors.size() < MAX_KINDS || errors.containsKey(kind) ? kind : "other", 1L, Long::sum);
  }

  static boolean isRejection(Throwable error) {
    Status status = Status.fromThrowable(error);
    return error instanceof LimitException
        || status.getCode() == Status.Code.RESOURCE_EXHAUSTED
        || String.valueOf(status.getDescription()).startsWith(BUSY)
        || String.valueOf(status.getDescription()).contains("the node's memory for");
  }

  synchronized boolean hasReplies() {
    return replies > 0;
  }

  synchronized boolean hasRejections() {
    return rejections > 0;
  }

  /** Returns a line with the count for each kind of error. */
  synchronized List<String> errors() {
    return errors.entrySet().stream()
        .map(error -> error.getValue() + " " + error.getKey())
        .toList();
  }

  @Override
  public synchronized String toString() {
    return "%s replies and messages, %s rejections, %s other errors"
        .formatted(replies, rejections, failures);
  }
}
