package dev.trimaran.raft.node;

import dev.trimaran.raft.node.RaftException.Reason;

/**
 * Rejects the requests that remain in the inbox of a stopped node.
 *
 * @param message the error message for the clients
 */
record RejectingHandler(NodeContext context, String message) implements Inbox.Handler<Event> {

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Propose propose ->
          context.proposals().fail(propose.pending(), Reason.STOPPED, message);
      case Event.Read read -> context.reads().fail(read.call(), Reason.STOPPED, message);
      case Event.Received _, Event.Unreachable _ -> {}
    }
  }
}
