package dev.trimaran.operations.local.fault;

import dev.trimaran.base.port.LinkFault;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.local.process.Spawner;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Instructs the nodes of a local cluster to drop or delay the messages that they send to each
 * other.
 */
record NetworkFaults(WritableDirectory cluster, String dashboardPassword) {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Allows for the first TLS handshake of this process. */
  private static final Duration TLS_TIMEOUT = Duration.ofSeconds(5);

  /**
   * A paused node cannot reply, and waiting would delay the fault on the other nodes. Without TLS,
   * the node still reads the request when it resumes.
   */
  private static final Duration PAUSED_TIMEOUT = Duration.ofMillis(50);

  /** Injects the fault into the messages that the victim sends, for {@code seconds}. */
  void injectOutgoing(Member victim, List<Member> others, LinkFault link, long seconds) {
    if (!configureLinks(victim, others, link, seconds)) {
      throw ProcessFaults.notRunning(victim);
    }
  }

  /**
   * Injects the fault in both directions. Peers that are not running are skipped, because they send
   * nothing.
   */
  void injectBothWays(Member victim, List<Member> others, LinkFault link, long seconds) {
    injectOutgoing(victim, others, link, seconds);
    others.forEach(other -> configureLinks(other, List.of(victim), link, seconds));
  }

  void heal(Member victim, List<Member> others) {
    healOutgoing(victim, others);
    others.forEach(other -> healOutgoing(other, List.of(victim)));
  }

  void healOutgoing(Member sender, List<Member> receivers) {
    configureLinks(sender, receivers, LinkFault.NONE, 0);
  }

  /** Configures the sender's links, and returns false if the sender does not respond. */
  private boolean configureLinks(
      Member sender, List<Member> receivers, LinkFault link, long seconds) {
    List<String> peers = new ArrayList<>();
    for (Member peer : receivers) {
      peers.addAll(List.of(peer.name(), peer.bus(), Spawner.LOOPBACK_PREFIX + peer.busPort()));
    }
    peers.removeIf(String::isEmpty);
    try {
      int status =
          connection(sender).post(LinkFault.PATH, link.request(peers, seconds)).statusCode();
      if (status == HttpURLConnection.HTTP_UNAVAILABLE) {
        return false; // The node is still starting.
      }
      if (status != HttpURLConnection.HTTP_OK) {
        throw TrimaranException.denied(
            "NO_CHAOS",
            sender.name() + " rejected the fault (HTTP " + status + ")",
            "start the cluster with trimaran up --chaos; if the dashboard has a password, set"
                + " TRIMARAN_DASHBOARD_PASSWORD");
      }
      return true;
    } catch (IOException | TrimaranException.Unreachable _) {
      return false;
    }
  }

  private HttpConnection connection(Member member) {
    Credentials credentials = credentials();
    Duration usual = credentials.usesTls() ? TLS_TIMEOUT : TIMEOUT;
    boolean isKilledOrPaused = cluster.timer(member).state() == NodeProcess.State.RUNNING;
    return new HttpConnection(
        cluster.requireLayout().dashboard(member),
        credentials,
        isKilledOrPaused ? PAUSED_TIMEOUT : usual);
  }

  private Credentials credentials() {
    return cluster
        .credentials()
        .map(files -> files.certificateOnly().withLogin("", files.read(Password.DASHBOARD)))
        .orElse(Credentials.NONE.withLogin("", dashboardPassword));
  }
}
