package dev.trimaran.raft.kv.api.members;

/**
 * The schemes of the peer URLs that a node shows and accepts. The member list stores only {@code
 * host:port}, so turning on TLS changes neither an address nor an ID. The node's peer TLS settings
 * alone decide whether a connection is encrypted.
 */
public enum PeerUrls {
  /** The node has no peer TLS. */
  CLEAR_TEXT,
  /** The node accepts TLS and clear text. Other members may not have TLS yet. */
  TLS_OPTIONAL,
  TLS_REQUIRED;

  private static final String HTTP = "http://";
  private static final String HTTPS = "https://";

  /** Returns the URL of a member's {@code host:port}. */
  public String url(String address) {
    return (this == TLS_REQUIRED ? HTTPS : HTTP) + address;
  }

  /**
   * Removes the scheme from a URL, or returns the text unchanged if it has no scheme that this node
   * supports. As in etcd, {@code http://} is always accepted.
   */
  public String stripScheme(String url) {
    if (url.startsWith(HTTP)) {
      return url.substring(HTTP.length());
    }
    return this != CLEAR_TEXT && url.startsWith(HTTPS) ? url.substring(HTTPS.length()) : url;
  }
}
