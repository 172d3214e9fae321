package dev.trimaran.client.failure;

/**
 * A part of a failure's text that refers to the caller's settings. A program with its own names for
 * the settings replaces it.
 *
 * @hidden for Trimaran's own modules
 */
public enum Phrase {
  CHECK_NODES("check the addresses, and that the nodes are running"),
  CHECK_CACHE("check the address, and that the cache is running"),
  CHECK_MEMBERS("check that the address is the client address of a running member"),
  SELECT_RING("connect to a node of a cache cluster"),
  SELECT_REMAINING("connect to the addresses of the remaining members"),
  USE_ADMINISTRATOR("log in as an administrator"),
  RUN_AS_OWNER("run this program as the user who created the cluster"),
  MOVE_USER("put the user in the credentials"),
  CHECK_CA_FILE("the CA file must be a PEM file that contains certificates"),
  CHECK_TLS_FILES("check the PEM files of the CA, certificate, key and revocation list"),
  ENABLE_TLS("enable TLS in the credentials, with the cluster's CA certificate"),
  TRUST_SERVER("trust the CA certificate or the node's own certificate"),
  ADD_CERTIFICATE("add a client certificate and its key to the credentials"),
  REPLACE_CERTIFICATE("use a valid client certificate of the cluster's CA"),
  EXAMPLE_HOST("as in 127.0.0.1"),
  OTHER_DIRECTORY("select another directory"),
  LONGER_TIMEOUT("a longer timeout"),
  INCREASE_TIMEOUT("increase the timeout"),
  NODE_COUNT("node count"),
  PORT_BASE("first client port"),
  CACHE_PORT("first cache port"),
  CACHE_CLUSTER_PORT("first cache cluster port"),
  EVENTS_PORT("first event store port");

  private final String text;

  Phrase(String text) {
    this.text = text;
  }

  @Override
  public String toString() {
    return text;
  }
}
