package dev.trimaran.io.net;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * Resolves the host name of a peer for every connection attempt, because a restarted node may have
 * a different address. Each lookup runs on its own thread, so that a slow DNS server cannot block
 * the event loop that all peers share.
 */
final class PeerNames extends AddressResolverGroup<InetSocketAddress> {

  /** A blocking host name lookup. */
  @FunctionalInterface
  interface Lookup {
    InetAddress find(String host) throws UnknownHostException;
  }

  private final Lookup lookup;

  PeerNames(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
    return new InetNameResolver(loop) {
      @Override
      protected void doResolve(String host, Promise<InetAddress> address) {
        Thread.ofPlatform().daemon().name("lookup-" + host).start(() -> find(host, address, loop));
      }

      @Override
      protected void doResolveAll(String host, Promise<List<InetAddress>> addresses) {
        addresses.setFailure(new UnsupportedOperationException("a connection needs one address"));
      }
    }.asAddressResolver();
  }

  private void find(String host, Promise<InetAddress> address, EventExecutor loop) {
    InetAddress found;
    try {
      found = lookup.find(host);
    } catch (UnknownHostException | RuntimeException e) {
      if (!loop.isShuttingDown()) {
        address.tryFailure(e);
      }
      return;
    }
    if (!loop.isShuttingDown()) {
      address.trySuccess(found);
    }
  }
}
