package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.model.CommandException;

/** The error replies of a cluster. Clients act on their first words, which are Redis's. */
final class ClusterErrors {

  static final CommandException CROSS_SLOT =
      new CommandException("CROSSSLOT Keys in request don't hash to the same slot");

  static final CommandException DOWN =
      new CommandException(
          "CLUSTERDOWN The cluster is down: this node cannot reach a primary for these keys");

  static final CommandException NO_REPLICAS =
      new CommandException("NOREPLICAS Not enough good replicas to write.");

  /** A plain error, which no client takes as a reason to send an {@code INCR} again. */
  static final CommandException UNSURE =
      new CommandException(
          "ERR the write may or may not last: its primary or replicas failed before"
              + " acknowledging it");

  static final CommandException NOT_IN_A_CLUSTER =
      new CommandException("ERR this command is not allowed in cluster mode");

  static final CommandException NOT_IN_A_TRANSACTION =
      new CommandException("ERR this command is not allowed inside a transaction in cluster mode");

  static final CommandException MIXED =
      new CommandException(
          "ERR in cluster mode, a transaction cannot mix commands on keys with connection or server"
              + " commands");

  static final CommandException FOREIGN_KEY =
      new CommandException(
          "ERR Script attempted to access a non local key in a cluster node:"
              + " a script may use only the slot of its KEYS");

  static final CommandException NO_USER =
      new CommandException("NOPERM this user does not exist on the node that stores these keys");

  static final CommandException NO_TABLE =
      new CommandException(
          "ERR the change may or may not last: the Raft group that stores the ownership table"
              + " has no majority and has not confirmed it");

  static final CommandException TOO_MANY_DEFINITIONS =
      new CommandException(
          "ERR the users and functions of a cluster are limited to 1 MiB in total; remove some of"
              + " them");

  static final CommandException JUST_SHARDED =
      new CommandException(
          "TRYAGAIN the cluster was sharded before this command ran; send it again");

  private ClusterErrors() {}

  static CommandException moved(int slot, NodeFacts to) {
    String address = to.cluster().replace("[", "").replace("]", "");
    return new CommandException("MOVED " + slot + " " + address);
  }

  static CommandException crossSlotOnPlainPort(NodeFacts node) {
    return new CommandException(
        CROSS_SLOT.text()
            + ". Give the keys the same {hash tag}, or use a Redis Cluster client that"
            + " supports this command across slots, on the cluster port "
            + node.cluster());
  }

  static byte[] bytes(CommandException error) {
    return ("-" + error.text() + "\r\n").getBytes(UTF_8);
  }
}
