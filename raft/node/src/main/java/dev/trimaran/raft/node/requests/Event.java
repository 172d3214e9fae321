package dev.trimaran.raft.node.requests;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.wire.Frame;

/** An event from a peer or a client, to be handled by the node's main event loop. */
public sealed interface Event {

  /** A frame from a peer whose data directory has the storage ID {@code storage}. */
  record Received(NodeId from, long storage, Frame frame, int bytes) implements Event {}

  /** A hint that a peer is unreachable. */
  record Unreachable(NodeId peer) implements Event {}

  /** A proposal from a client. */
  record Propose(Pending pending) implements Event {}

  /** A read request from a client. */
  record Read(Reads.Call call) implements Event {}
}
