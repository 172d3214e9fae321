package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.settings.SettingsMessage;
import dev.trimaran.cache.cluster.settings.SharedParameters;
import dev.trimaran.cache.cluster.settings.SharedScripts;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Sends parameters and scripts to the other nodes, and collects their confirmations. A link that is
 * new or was reset first carries everything that this node knows, so no change is ever missed.
 */
final class SettingsExchange {

  private final Peers peers;
  private final SharedParameters parameters;
  private final SharedScripts scripts;

  /** The peers that have been sent everything since their link was last reset. */
  private final Set<Peer> informed = new HashSet<>();

  private final Map<Long, Confirmation> confirmations = new LinkedHashMap<>();
  private long lastId;

  SettingsExchange(Peers peers, SharedParameters parameters, SharedScripts scripts) {
    this.peers = peers;
    this.parameters = parameters;
    this.scripts = scripts;
  }

  List<Peer> reachable() {
    return peers.all().stream().filter(peer -> !peer.isSelf() && !peer.isLost()).toList();
  }

  void tick() {
    reachable().forEach(this::inform);
    // A client that has disconnected no longer checks its confirmation.
    confirmations.values().removeIf(Confirmation::hasTimedOut);
  }

  void reset(Peer peer) {
    informed.remove(peer);
    confirmations.values().forEach(confirmation -> confirmation.asked.remove(peer));
  }

  private void inform(Peer peer) {
    if (!informed.add(peer)) {
      return;
    }
    parameters
        .all()
        .forEach((name, setting) ->
            send(peer, setting.timeMs(), Arguments.of("CONFIG", "SET", name, setting.value())));
    scripts.forEach((timeMs, request) -> send(peer, timeMs, request));
    send(peer, new SettingsMessage.AllSent());
  }

  /** Sends a change to every reachable node. */
  void broadcast(long timeMs, Arguments request) {
    for (Peer peer : reachable()) {
      inform(peer);
      send(peer, timeMs, request);
    }
  }

  private static void send(Peer peer, long timeMs, Arguments request) {
    ClientMessageKind.BROADCAST.begin(peer.clients()).number(timeMs).request(0, request);
    peer.clients().end();
  }

  static void send(Peer peer, SettingsMessage message) {
    message.write(ClientMessageKind.SETTINGS.begin(peer.clients()));
    peer.clients().end();
  }

  /**
   * Returns a condition that is met when every reachable node has applied all changes so far.
   *
   * @param command a command that every node must run as well, or empty
   */
  PendingRequest.Condition confirm(String command, List<String> subjects) {
    Confirmation confirmation =
        new Confirmation(
            new SettingsMessage.Confirm(
                ++lastId, peers.table().definitions().number(), command, subjects));
    confirmation.missing.addAll(reachable());
    confirmations.put(lastId, confirmation);
    confirmation.ask();
    return confirmation;
  }

  void confirmed(Peer from, SettingsMessage.Confirmed answer) {
    Confirmation confirmation = confirmations.get(answer.id());
    if (confirmation != null && confirmation.missing.remove(from) && !answer.error().isEmpty()) {
      confirmation.errors.put(from.facts().name(), answer.error().replaceFirst("^ERR ", ""));
    }
  }

  private final class Confirmation implements PendingRequest.Condition {
    private final SettingsMessage.Confirm question;
    private final long startedMs = peers.now();
    private final Set<Peer> missing = new LinkedHashSet<>();
    private final Set<Peer> asked = new HashSet<>();
    private final SortedMap<String, String> errors = new TreeMap<>();

    Confirmation(SettingsMessage.Confirm question) {
      this.question = question;
    }

    boolean hasTimedOut() {
      return peers.now() - startedMs >= peers.rules().requestTimeoutMs();
    }

    /** A node that has become unreachable receives the change when it returns. */
    void ask() {
      missing.removeIf(Peer::isLost);
      for (Peer peer : missing) {
        peer.need();
        if (asked.add(peer)) {
          inform(peer);
          send(peer, question);
        }
      }
    }

    @Override
    public boolean isMet(PendingRequest request) {
      ask();
      if (!missing.isEmpty() && !hasTimedOut()) {
        return false;
      }
      confirmations.remove(question.id());
      missing.forEach(peer -> errors.put(peer.facts().name(), "it has not answered in time"));
      if (errors.isEmpty()) {
        request.release();
      } else {
        StringJoiner text =
            new StringJoiner(
                "; ",
                "ERR the command took effect on this node, but not on every node: ",
                "; correct the cause and send the command again");
        errors.forEach((node, error) -> text.add(node + ": " + error));
        request.fail(new CommandException(text.toString().replaceAll("[\r\n]", " ")));
      }
      return true;
    }
  }
}
