package dev.trimaran.chaos.process.cache;

import dev.trimaran.base.codec.Address;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.resp.ErrorReply;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.chaos.process.run.OutageMeter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that appends unique strings (words) to one Redis list and periodically reads the list's
 * length. It has two modes. As an ordinary Redis client, it always uses the same node, even if that
 * node fails. As a Redis Cluster client, it follows {@code MOVED} redirects and tries the next node
 * when its connection fails.
 */
final class ListWriter {

  private static final int STEPS_PER_READ = 8;

  /** The state shared by the writers of one list. */
  record Target(KeyLedger ledger, OutageMeter meter, Errors errors) {}

  /**
   * The way in which a writer connects. The two ordinary writers of a list start at neighboring
   * nodes. If its node leaves the cluster, each moves away from the other, so that one paused node
   * can never block both.
   */
  enum Mode {
    PLAIN_BACKWARD,
    PLAIN_FORWARD,
    CLUSTER
  }

  private final String name;
  private final Target target;
  private final Supplier<List<Node>> members;
  private final boolean onClusterPort;
  private final int direction;
  private int node;
  private int steps;
  private @Nullable InetSocketAddress movedTo;
  private @Nullable InetSocketAddress connectedTo;
  private @Nullable Connector connectedBy;
  private @Nullable RespClient client;

  /**
   * Creates a writer.
   *
   * @param node the index of the member to connect to, modulo the number of members
   */
  ListWriter(Target target, Supplier<List<Node>> members, int node, Mode mode) {
    this.onClusterPort = mode == Mode.CLUSTER;
    this.direction = mode == Mode.PLAIN_BACKWARD ? -1 : 1;
    this.name = (onClusterPort ? "c" : "p") + node;
    this.target = target;
    this.members = members;
    this.node = node;
  }

  /** Sends one request and records its outcome. */
  void step() throws IOException {
    RespClient connection;
    try {
      connection = connection();
    } catch (IOException e) {
      handleConnectionFailure();
      return;
    }
    if (++steps % STEPS_PER_READ == 0) {
      read(connection);
    } else {
      write(connection, name + "-" + steps);
    }
  }

  private void write(RespClient connection, String word) throws IOException {
    KeyLedger ledger = target.ledger();
    long startNanos = System.nanoTime();
    try {
      int length = Integer.parseInt(connection.call("RPUSH", ledger.key(), word));
      ledger.acknowledged(word, length);
      target.meter().recordAcknowledgment(startNanos, System.nanoTime());
    } catch (IOException e) {
      if (recordFailure(e)) {
        ledger.rejected();
      } else {
        ledger.unknown(word);
      }
    }
  }

  private void read(RespClient connection) throws IOException {
    KeyLedger ledger = target.ledger();
    int before = ledger.longest();
    try {
      ledger.recordRead(before, Integer.parseInt(connection.call("LLEN", ledger.key())));
    } catch (IOException e) {
      recordFailure(e);
    }
  }

  private boolean recordFailure(IOException failure) throws IOException {
    if (!(failure instanceof ErrorReply reply)) {
      handleConnectionFailure();
    } else if (onClusterPort && reply.text().startsWith("MOVED ")) {
      Address owner = Address.parse(reply.text().split(" ", -1)[2]);
      movedTo = new InetSocketAddress("127.0.0.1", owner.port());
    }
    return target.errors().recordFailure(failure, onClusterPort);
  }

  private RespClient connection() throws IOException {
    Node home = home();
    InetSocketAddress wanted =
        movedTo != null
            ? movedTo
            : onClusterPort ? home.cacheClusterAddress() : home.cacheAddress();
    RespClient open = client;
    if (open == null || !wanted.equals(connectedTo) || !home.connector().equals(connectedBy)) {
      close();
      Connector connector = home.connector();
      open = connector.redis(wanted);
      connectedBy = connector;
      client = open;
      connectedTo = wanted;
      open.call("CLIENT", "CONSISTENCY", "READ", "QUORUM");
    }
    return open;
  }

  private Node home() {
    List<Node> all = members.get();
    Node home = all.get(node % all.size());
    for (int i = 1; i < all.size() && home.hasLeft(); i++) {
      home = all.get(Math.floorMod(node + i * direction, all.size()));
    }
    return home;
  }

  private void handleConnectionFailure() throws IOException {
    close();
    movedTo = null;
    node += onClusterPort ? 1 : 0;
  }

  void close() throws IOException {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
