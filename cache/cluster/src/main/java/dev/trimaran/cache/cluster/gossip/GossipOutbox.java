package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Body;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Metadata;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumors;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import java.util.ArrayList;
import java.util.List;

/** Sends messages, adding this member's incarnation number and the pending rumors to each. */
final class GossipOutbox {

  private final Gossip.Sender sender;
  private final GossipView view;
  private final RumorQueue rumors;

  /** This member, as other members see it. Its health is always alive. */
  final GossipPeer self;

  long messagesSent;
  long bytesSent;

  GossipOutbox(int self, Gossip.Sender sender, GossipView view, RumorQueue rumors) {
    this.self = new GossipPeer(self);
    this.sender = sender;
    this.view = view;
    this.rumors = rumors;
  }

  Metadata metadata() {
    return self.metadata;
  }

  /**
   * Sends a message. A message to a dead or unknown member will probably be lost, so it does not
   * use up any transmissions of pending rumors.
   */
  void send(int run, Body body) {
    GossipPeer peer = view.peer(run);
    transmit(run, body, peer == null || peer.isDead() ? List.of() : rumors.take(view.size()));
  }

  /** Sends as many of the given rumors as fit into one message. */
  void sendRumors(int run, List<Rumor> chosen) {
    int room = GossipCodec.PAYLOAD_BYTES;
    List<Rumor> fitting = new ArrayList<>();
    for (Rumor rumor : chosen) {
      room -= GossipCodec.size(rumor);
      if (room >= 0) {
        fitting.add(rumor);
      }
    }
    transmit(run, new OnlyRumors(), fitting);
  }

  /** Sends this member's full state, in as many messages as necessary. */
  void push(int run, boolean pulls, long nowMs) {
    List<Known> part = new ArrayList<>();
    part.add(new Known(self.state, self.metadata));
    int bytes = GossipCodec.size(part.getFirst());
    for (GossipPeer peer : view.peers()) {
      Known known = new Known(view.published(peer, nowMs), peer.metadata);
      if (bytes + GossipCodec.size(known) > GossipCodec.PAYLOAD_BYTES) {
        transmit(run, new Push(false, part), List.of());
        part = new ArrayList<>();
        bytes = 0;
      }
      part.add(known);
      bytes += GossipCodec.size(known);
    }
    transmit(run, new Push(pulls, part), List.of());
  }

  private void transmit(int run, Body body, List<Rumor> carried) {
    List<Rumor> all = new ArrayList<>(carried.size() + 1);
    GossipPeer peer = view.peer(run);
    if (peer != null && peer.state.accuses()) {
      all.add(peer.state); // The buddy system: only the receiver can refute this.
    }
    all.addAll(carried);
    byte[] bytes = GossipCodec.encode(new GossipMessage(self.state.incarnation(), body, all));
    Checks.that(
        bytes.length <= Gossip.MAX_MESSAGE_BYTES, "a gossip message exceeds the size limit");
    messagesSent++;
    bytesSent += bytes.length;
    sender.send(run, bytes);
  }
}
