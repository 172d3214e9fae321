package dev.trimaran.server.config;

import java.util.List;

/**
 * One member of the initial cluster.
 *
 * @param name the member's name, which is unique in the cluster
 * @param peers the member's peer addresses; other members connect only to the first address, but
 *     the member ID is computed from all addresses
 */
public record MemberSpec(String name, List<HostPort> peers) {

  public MemberSpec {
    peers = List.copyOf(peers);
  }

  /**
   * Returns the URLs from which the member ID is computed. They always start with {@code http://},
   * so that TLS changes no ID.
   */
  public List<String> peerUrls() {
    return peers.stream().map(address -> "http://" + address).sorted().toList();
  }
}
