package dev.trimaran.learn.solutions;

import static java.util.Objects.requireNonNull;

import dev.trimaran.learn.gossip.Gossip;
import dev.trimaran.learn.gossip.GossipNode;
import dev.trimaran.learn.gossip.Probe;
import dev.trimaran.learn.gossip.Probe.Kind;
import dev.trimaran.learn.gossip.Rumour;
import dev.trimaran.learn.gossip.Rumour.Health;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** SWIM, with the whole table in every message. */
public final class MyGossip implements Gossip {

  private final GossipNode node;
  private final Map<String, Rumour> beliefs = new LinkedHashMap<>();
  private final Map<String, Long> changedIn = new HashMap<>();
  private long period;
  private @Nullable String awaited;

  public MyGossip(GossipNode node) {
    this.node = node;
    beliefs.put(node.self(), new Rumour(node.self(), 0, Health.ALIVE));
    node.peers().forEach(peer -> beliefs.put(peer, new Rumour(peer, 0, Health.ALIVE)));
  }

  @Override
  public Rumour about(String member) {
    return requireNonNull(beliefs.get(member));
  }

  private void hear(Rumour rumour) {
    Rumour known = about(rumour.member());
    boolean newer =
        rumour.incarnation() != known.incarnation()
            ? rumour.incarnation() > known.incarnation()
            : rumour.health().compareTo(known.health()) > 0;
    if (newer && rumour.member().equals(node.self())) {
      beliefs.put(node.self(), new Rumour(node.self(), rumour.incarnation() + 1, Health.ALIVE));
    } else if (newer) {
      beliefs.put(rumour.member(), rumour);
      changedIn.put(rumour.member(), period);
    }
  }

  private void send(String to, Kind kind, String prober, String target, long sequence) {
    node.send(to, new Probe(kind, prober, target, sequence, List.copyOf(beliefs.values())));
  }

  @Override
  public void onPeriod() {
    period++;
    if (awaited != null) {
      hear(new Rumour(awaited, about(awaited).incarnation(), Health.SUSPECT));
    }
    for (String peer : node.peers()) {
      long age = period - changedIn.getOrDefault(peer, period);
      if (about(peer).health() == Health.SUSPECT && age >= node.suspicionPeriods()) {
        hear(new Rumour(peer, about(peer).incarnation(), Health.DEAD));
      }
    }
    String target = node.peers().get(node.random(node.peers().size()));
    awaited = target;
    send(target, Kind.PING, node.self(), target, period);
  }

  @Override
  public void onAckTimeout() {
    String target = awaited;
    if (target == null) {
      return;
    }
    List<String> relays = new ArrayList<>(node.peers());
    relays.remove(target);
    for (int i = 0; i < 3 && !relays.isEmpty(); i++) {
      send(
          relays.remove(node.random(relays.size())),
          Kind.PING_REQUEST,
          node.self(),
          target,
          period);
    }
  }

  @Override
  public void onMessage(String from, Probe probe) {
    probe.rumours().forEach(this::hear);
    switch (probe.kind()) {
      case PING -> pass(from, Kind.ACK, probe);
      case PING_REQUEST -> pass(probe.target(), Kind.PING, probe);
      case ACK -> {
        if (!probe.prober().equals(node.self())) {
          pass(probe.prober(), Kind.ACK, probe);
        } else if (probe.sequence() == period) {
          awaited = null;
        }
      }
    }
  }

  private void pass(String to, Kind kind, Probe probe) {
    send(to, kind, probe.prober(), probe.target(), probe.sequence());
  }
}
