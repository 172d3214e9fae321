package dev.trimaran.base.net;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** Reads the JVM's proxy settings as gRPC does. Addresses have the form {@code host:port}. */
public final class OutboundProxies {
  private OutboundProxies() {}

  /** Returns the proxy for an address, or {@link Proxy#NO_PROXY}. */
  public static Proxy select(String address) {
    ProxySelector proxies = ProxySelector.getDefault();
    try {
      URI uri = new URI("https://" + address).parseServerAuthority();
      return proxies == null ? Proxy.NO_PROXY : proxies.select(uri).getFirst();
    } catch (URISyntaxException e) {
      return Proxy.NO_PROXY;
    }
  }

  /** Returns advice for a failed connection, or empty if no address is reached through a proxy. */
  public static Optional<String> advice(List<String> addresses) {
    for (String address : addresses) {
      Proxy proxy = select(address);
      if (proxy.address() instanceof InetSocketAddress via) {
        return Optional.of(
            ("this JVM connects to %s through the proxy %s:%s (see %s); to connect directly, add"
                    + " the cluster's hosts to the system property http.nonProxyHosts")
                .formatted(
                    address,
                    via.getHostString(),
                    via.getPort(),
                    proxy.type() == Proxy.Type.SOCKS ? "socksProxyHost" : "https.proxyHost"));
      }
    }
    return Optional.empty();
  }
}
