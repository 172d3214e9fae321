package dev.trimaran.raft.client.dns;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverRegistry;
import org.junit.jupiter.api.Test;

class GrpcProvidersTest {
  @Test
  void restoresTheProvidersThatAShadedJarOmits() {
    var resolvers = NameResolverRegistry.getDefaultRegistry();
    var balancers = LoadBalancerRegistry.getDefaultRegistry();
    var resolver = requireNonNull(resolvers.getProviderForScheme("dns"));
    var balancer = requireNonNull(balancers.getProvider("pick_first"));
    resolvers.deregister(resolver);
    balancers.deregister(balancer);

    DnsChannels.builder("localhost:2379", InsecureChannelCredentials.create())
        .build()
        .shutdownNow();

    assertThat(resolvers.getProviderForScheme("dns")).hasSameClassAs(resolver);
    assertThat(balancers.getProvider("pick_first")).hasSameClassAs(balancer);
  }
}
