package dev.trimaran.raft.node.requests;

/**
 * Rejects the requests that remain in the inbox of a stopped node.
 *
 * @param message the error message for the clients
 */
public record RejectingHandler(NodeContext context, String message)
    implements Inbox.Handler<Event> {

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Propose propose ->
          context.proposals().fail(propose.pending(), Failure.STOPPED, message);
      case Event.Read read -> context.reads().fail(read.call(), Failure.STOPPED, message);
      case Event.Received _ -> {}
      case Event.Unreachable _ -> {}
    }
  }
}
