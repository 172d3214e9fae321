package dev.trimaran.cli.output;

import dev.trimaran.client.failure.Phrase;

/** Names the CLI's flags where the client library's errors refer to a setting. */
final class FlagPhrases {

  private FlagPhrases() {}

  static String ofRunningCluster(Phrase phrase) {
    return phrase == Phrase.CHECK_NODES || phrase == Phrase.CHECK_CACHE
        ? "other nodes respond; check this node, in a local cluster with trimaran ps and trimaran logs"
        : of(phrase);
  }

  static String of(Phrase phrase) {
    return switch (phrase) {
      case CHECK_NODES ->
          "check the nodes with trimaran ps, start a cluster with trimaran up, or select "
              + "another cluster with --endpoints";
      case CHECK_CACHE ->
          "check the nodes with trimaran ps, start a cluster with trimaran up, or select "
              + "another cluster with --endpoint";
      case CHECK_MEMBERS ->
          "check the nodes with trimaran ps, or specify the client address of a member with "
              + "--endpoints";
      case SELECT_RING -> "select a node of a cache cluster with --endpoint or --dir";
      case SELECT_REMAINING ->
          "connect to the remaining members with --endpoints, or choose another --dir";
      case USE_ADMINISTRATOR ->
          "specify an administrator with --user, and provide the password in "
              + "TRIMARAN_KV_PASSWORD (TRIMARAN_EVENTS_PASSWORD for the event store's port) or "
              + "--password-file";
      case RUN_AS_OWNER -> "run this command as the user who ran trimaran up --secure";
      case MOVE_USER -> "pass the user to --user";
      case CHECK_CA_FILE -> "--tls-ca must name a PEM file that contains certificates";
      case CHECK_TLS_FILES ->
          "check the PEM files of --tls-ca, --tls-cert, --tls-key and --tls-crl";
      case ENABLE_TLS ->
          "add --tls-ca FILE, or --tls for a certificate from a public CA; for a local "
              + "cluster, pass its directory to --dir";
      case TRUST_SERVER ->
          "pass a file with the CA certificate or the node's own certificate to --tls-ca";
      case ADD_CERTIFICATE -> "add --tls-cert FILE and --tls-key FILE";
      case REPLACE_CERTIFICATE ->
          "pass a valid client certificate of the cluster's CA to --tls-cert and --tls-key";
      case EXAMPLE_HOST -> "as in --endpoints 127.0.0.1";
      case OTHER_DIRECTORY -> "select another --dir";
      case LONGER_TIMEOUT -> "a longer --timeout";
      case INCREASE_TIMEOUT -> "increase --timeout";
      case NODE_COUNT -> "--nodes";
      case PORT_BASE -> "--port-base";
      case CACHE_PORT -> "--cache-port";
      case CACHE_CLUSTER_PORT -> "--cache-cluster-port";
      case EVENTS_PORT -> "--events-port";
    };
  }
}
