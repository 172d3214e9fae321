package dev.trimaran.raft.client.dns;

import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;

/**
 * Restores gRPC's default name resolver and load balancer. Several of gRPC's jars have service
 * files of the same name, and a shaded jar keeps only one of them unless its build merges them.
 */
final class GrpcProviders {
  private GrpcProviders() {}

  /** Must be called before a channel is built. Never replaces a provider of the application. */
  static synchronized void registerMissing() {
    var resolvers = NameResolverRegistry.getDefaultRegistry();
    if (resolvers.getProviderForScheme("dns") == null) {
      resolvers.register(
          create(NameResolverProvider.class, "io.grpc.internal.DnsNameResolverProvider"));
    }
    var balancers = LoadBalancerRegistry.getDefaultRegistry();
    if (balancers.getProvider("pick_first") == null) {
      balancers.register(
          create(LoadBalancerProvider.class, "io.grpc.internal.PickFirstLoadBalancerProvider"));
    }
  }

  private static <T> T create(Class<T> service, String name) {
    try {
      return service.cast(Class.forName(name).getConstructor().newInstance());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot create a gRPC channel, because "
              + name
              + " is missing; a shaded jar must keep all classes of grpc-core,"
              + " and should merge the files in META-INF/services",
          e);
    }
  }
}
