package dev.trimaran.server.http;

import dev.trimaran.base.file.PemFile;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Lets a gRPC server's TCP port also serve plain HTTP/1.1 and HTTP/2 requests. */
public final class SharedPort implements AutoCloseable {

  private static final AsciiString HTTPS = AsciiString.cached("https");

  private final HttpRoutes routes;
  private final HttpLimits limits;
  private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

  /** Creates a shared port that serves the given routes. */
  public SharedPort(HttpRoutes routes, HttpLimits limits) {
    this.routes = routes;
    this.limits = limits;
  }

  /**
   * Returns server credentials for an unencrypted port. Pass them to the gRPC server's builder to
   * enable port sharing.
   */
  public ServerCredentials plaintext() {
    return InternalNettyServerCredentials.create(new Negotiator(null));
  }

  /**
   * Closes the remaining connections directly, without sending a gRPC status on their streams. If
   * the gRPC server closed the connections instead, it would report those streams to the clients as
   * canceled.
   */
  @Override
  public void close() {
    open.forEach(channel ->
        channel
            .eventLoop()
            .execute(() -> {
              ChannelHandlerContext first = channel.pipeline().firstContext();
              if (first != null) {
                first.close();
              }
            }));
  }

  /**
   * Returns server credentials for a port with TLS. Pass them to the gRPC server's builder to
   * enable port sharing.
   *
   * @param certificate the PEM file with the certificate chain
   * @param key the PEM file with the private key
   * @throws IOException if a file is unreadable or invalid
   */
  public ServerCredentials tls(Path certificate, Path key) throws IOException {
    PemFile.Identity identity = PemFile.identity(certificate, key);
    SslContext context =
        SslContextBuilder.forServer(identity.key(), identity.chain())
            .sslProvider(SslProvider.JDK)
            .protocols("TLSv1.3", "TLSv1.2")
            .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
            .applicationProtocolConfig(
                new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    ApplicationProtocolNames.HTTP_2,
                    ApplicationProtocolNames.HTTP_1_1))
            .build();
    return InternalNettyServerCredentials.create(new Negotiator(context));
  }

  private final class Negotiator implements InternalProtocolNegotiator.ProtocolNegotiator {

    private final InternalProtocolNegotiator.ProtocolNegotiator grpc =
        InternalProtocolNegotiators.serverPlaintext();
    private final HttpPipeline http = new HttpPipeline(routes, limits);
    private final @Nullable SslContext tls;

    Negotiator(@Nullable SslContext tls) {
      this.tls = tls;
    }

    @Override
    public AsciiString scheme() {
      return tls == null ? grpc.scheme() : HTTPS;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
      Http2Requests.listen(connection, routes);
      return new ProtocolDetector(tls, () -> grpc.newHandler(connection), http, limits, open);
    }

    @Override
    public void close() {
      grpc.close();
    }
  }
}
