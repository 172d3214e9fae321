package dev.trimaran.server.http;

import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.admission.Http2Admission;
import dev.trimaran.server.admission.RequestType;
import dev.trimaran.server.admission.UnreadResponse;
import io.grpc.Attributes;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Lets a gRPC server's TCP port also serve plain HTTP/1.1 and HTTP/2 requests. */
public final class SharedPort implements AutoCloseable {

  private static final AsciiString HTTPS = AsciiString.cached("https");

  private final HttpRoutes routes;
  private final HttpLimits limits;
  private final Admission admission;
  private final Map<String, RequestType> types;
  private final Optional<Supplier<ChannelHandler>> frames;
  private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

  /**
   * Creates a shared port that serves the given routes.
   *
   * @param frames creates the handler of a connection that asks for plain frames
   * @param types all gRPC methods of the port
   */
  public SharedPort(
      HttpRoutes routes,
      HttpLimits limits,
      Optional<Supplier<ChannelHandler>> frames,
      Admission admission,
      Map<String, RequestType> types) {
    this.admission = admission;
    this.types = types;
    this.frames = frames;
    this.routes = routes;
    this.limits = limits;
  }

  public Admission admission() {
    return admission;
  }

  /** Returns server credentials. Pass them to the gRPC server's builder to enable port sharing. */
  public ServerCredentials credentials(PortTls tls) {
    return InternalNettyServerCredentials.create(new Negotiator(tls));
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

  private final class Negotiator implements InternalProtocolNegotiator.ProtocolNegotiator {

    private final InternalProtocolNegotiator.ProtocolNegotiator grpc =
        InternalProtocolNegotiators.serverPlaintext();
    private final PortTls tls;

    Negotiator(PortTls tls) {
      this.tls = tls;
    }

    @Override
    public AsciiString scheme() {
      return tls.acceptsClearText() ? grpc.scheme() : HTTPS;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
      Http2Requests.listen(connection, routes, limits);
      Attributes attributes =
          Attributes.newBuilder()
              .set(UnreadResponse.TRANSPORT, Http2Admission.listen(connection, types))
              .build();
      return new ProtocolDetector(
          tls,
          () -> grpc.newHandler(connection),
          frames,
          routes,
          limits,
          open,
          admission,
          attributes);
    }

    @Override
    public void close() {
      grpc.close();
    }
  }
}
