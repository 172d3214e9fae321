package dev.trimaran.server.http;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

/**
 * Describes a client's connection in the same way to gRPC calls, plain frames and JSON requests.
 */
public final class ConnectionAttributes {

  private ConnectionAttributes() {}

  /**
   * Returns the addresses of a connection, and its TLS session if it has one. Call this method only
   * after application data has arrived, which proves that the handshake has succeeded.
   */
  public static Attributes of(Channel channel) {
    Attributes.Builder attributes =
        Attributes.newBuilder()
            .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress())
            .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress());
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, tls.engine().getSession());
    }
    return attributes.build();
  }
}
