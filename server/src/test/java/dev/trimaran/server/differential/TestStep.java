package dev.trimaran.server.differential;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.trimaran.raft.client.etcd.WatchRequest;

/** An operation that is sent to both servers. */
sealed interface TestStep {

  /** A unary call. */
  record Unary(Rpc rpc, Message request) implements TestStep {
    @Override
    public String toString() {
      return rpc + " " + text(request);
    }
  }

  /** One lease keep-alive request on a new stream. */
  record KeepAlive(long lease) implements TestStep {}

  /**
   * A message on the current watch stream.
   *
   * @param replies the number of expected control replies
   */
  record Watch(WatchRequest request, int replies) implements TestStep {
    @Override
    public String toString() {
      return "WATCH " + text(request);
    }
  }

  /** Closes the watch stream and opens another. */
  record NewWatchStream() implements TestStep {}

  /**
   * Waits until both watch streams have delivered the same responses.
   *
   * @param caughtUp whether the newest watch must also have delivered the latest revision
   */
  record Settle(boolean caughtUp) implements TestStep {}

  private static String text(Message message) {
    String text = TextFormat.printer().emittingSingleLine(true).printToString(message);
    return text.length() > 1500 ? text.substring(0, 1500) + "..." : text;
  }
}
