package dev.trimaran.client.transport;

import dev.trimaran.base.net.DnsChannels;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.client.config.Credentials;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannelBuilder;
import io.grpc.TlsChannelCredentials;

/** Opens the gRPC channels of all connections. */
public final class GrpcChannels {

  private static final int MAX_MESSAGE_BYTES = 64 << 20;

  private GrpcChannels() {}

  /** Returns the builder of a channel to {@code host:port}. The login is not included. */
  public static ManagedChannelBuilder<?> builder(String address, Credentials credentials) {
    ManagedChannelBuilder<?> builder =
        DnsChannels.builder(address, transport(credentials))
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .directExecutor();
    // The passwords of a local cluster must not reach a proxy, whatever the JVM's settings are.
    return address.startsWith("127.") ? builder.proxyDetector(target -> null) : builder;
  }

  private static ChannelCredentials transport(Credentials credentials) {
    if (!credentials.usesTls()) {
      return InsecureChannelCredentials.create();
    }
    Tls tls = ClientConfigs.tls(credentials);
    return TlsChannelCredentials.newBuilder()
        .keyManager(tls.keyManager())
        .trustManager(tls.trustManager())
        .build();
  }
}
