package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Body;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Facts;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumours;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import java.util.ArrayList;
import java.util.List;

/** Sends messages, and adds what this member says of itself and the rumours that are due. */
final class GossipOutbox {

  private final Gossip.Sender sender;
  private final GossipView view;
  private final RumourQueue rumours;

  /** This member, in the form in which others know it. Its state is always alive. */
  final GossipPeer self;

  long messagesSent;
  long bytesSent;

  GossipOutbox(int self, Gossip.Sender sender, GossipView view, RumourQueue rumours) {
    this.self = new GossipPeer(self);
    this.sender = sender;
    this.view = view;
    this.rumours = rumours;
  }

  Facts facts() {
    return self.facts;
  }

  /** A message to a dead or unknown member will probably be lost, so it uses up no rumours. */
  void send(int run, Body body) {
    GossipPeer peer = view.peer(run);
    transmit(run, body, peer == null || peer.isDead() ? List.of() : rumours.take(view.size()));
  }

  /** Sends certain rumours, as many as one message holds. */
  void sendRumours(int run, List<Rumour> chosen) {
    int room = GossipCodec.PAYLOAD_BYTES;
    List<Rumour> fitting = new ArrayList<>();
    for (Rumour rumour : chosen) {
      room -= GossipCodec.size(rumour);
      if (room >= 0) {
        fitting.add(rumour);
      }
    }
    transmit(run, new OnlyRumours(), fitting);
  }

  /** Sends all that this member knows, in as many messages as that takes. */
  void push(int run, boolean pulls, long nowMs) {
    List<Known> part = new ArrayList<>();
    part.add(new Known(self.state, self.facts));
    int bytes = GossipCodec.size(part.getFirst());
    for (GossipPeer peer : view.peers()) {
      Known known = new Known(view.published(peer, nowMs), peer.facts);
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

  private void transmit(int run, Body body, List<Rumour> carried) {
    List<Rumour> all = new ArrayList<>(carried.size() + 1);
    GossipPeer peer = view.peer(run);
    if (peer != null && peer.state.accuses()) {
      all.add(peer.state); // The buddy system: only the receiver can refute this.
    }
    all.addAll(carried);
    byte[] bytes = GossipCodec.encode(new GossipMessage(self.state.incarnation(), body, all));
    Checks.that(
        bytes.length <= Gossip.MOST_MESSAGE_BYTES, "a gossip message exceeds the size limit");
    messagesSent++;
    bytesSent += bytes.length;
    sender.send(run, bytes);
  }
}
