package dev.trimaran.client.transport;

import dev.trimaran.client.config.Credentials;
import io.grpc.ManagedChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;

/** Opens the gRPC channels of all connections. */
public final class GrpcChannels {

  private static final int MAX_MESSAGE_BYTES = 64 << 20;

  private GrpcChannels() {}

  /** Returns the builder of a channel to {@code host:port}. The login is not included. */
  public static ManagedChannelBuilder<?> builder(String address, Credentials credentials) {
    ManagedChannelBuilder<?> builder =
        NettyChannelBuilder.forTarget("dns:///" + address, ClientConfigs.grpc(credentials))
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .directExecutor();
    // The passwords of a local cluster must not reach a proxy, whatever the JVM's settings are.
    return address.startsWith("127.") ? builder.proxyDetector(target -> null) : builder;
  }
}
