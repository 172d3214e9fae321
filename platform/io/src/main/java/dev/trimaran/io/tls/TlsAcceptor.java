package dev.trimaran.io.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides by its first byte whether an accepted connection uses TLS, and performs the handshake.
 * This handler removes itself once the connection is served. The numbered rules are listed in the
 * package's documentation.
 */
public final class TlsAcceptor extends ChannelDuplexHandler {

  /**
   * The application protocol of a port.
   *
   * @param alpnNames the ALPN names in order of preference
   * @param clearTextReply maps the first bytes from a client that does not use TLS to an error
   *     message that the client can display, or to an empty string
   */
  public record Protocol(List<String> alpnNames, UnaryOperator<String> clearTextReply) {}

  private enum State {
    AWAITING_FIRST_BYTE,
    HANDSHAKING,
    SERVED,
    REJECTED
  }

  private static final Logger LOG = LoggerFactory.getLogger(TlsAcceptor.class);

  /** How long a rejected client has to read the reason and close the connection (rule 4). */
  private static final long LINGER_MS = 1_000;

  /** The number of bytes that {@link Protocol#clearTextReply} receives at most. */
  private static final int PREFIX_BYTES = 16;

  /**
   * The input after which reading pauses until the handshake ends. No handshake is this long, but a
   * client can keep sending while its handshake waits for the pool.
   */
  private static final int MAX_HANDSHAKE_BYTES = 256 << 10;

  private static final Executor HANDSHAKES = handshakePool();

  private final ListenerTls listener;
  private final Protocol protocol;
  private final Duration timeout;
  private State state = State.AWAITING_FIRST_BYTE;
  private long handshakeBytes;
  private boolean isHalfClosed;
  private boolean isLingering;
  private @Nullable Future<?> deadline;
  private @Nullable SocketAddress client;
  private @Nullable SocketAddress server;

  private TlsAcceptor(ListenerTls listener, Protocol protocol, Duration timeout) {
    this.listener = listener;
    this.protocol = protocol;
    this.timeout = timeout;
  }

  /**
   * Puts TLS in front of the handlers of a new connection. Call this method on the connection's
   * event loop, before any data has been read.
   *
   * @param timeout the deadline for the handshake. On a port that accepts clear text, the time
   *     starts with the first byte, because a clear-text client may be idle at first.
   */
  public static void install(
      Channel channel, ListenerTls listener, Protocol protocol, Duration timeout) {
    channel.pipeline().addFirst(new TlsAcceptor(listener, protocol, timeout));
  }

  /** Runs {@link Tls#reloadIfDue} on another thread, because that method reads files. */
  public static void reloadInBackground(Tls tls) {
    HANDSHAKES.execute(tls::reloadIfDue);
  }

  /**
   * Creates the pool for rule 3, which leaves half of the processors to established connections.
   * The connection limits bound its queue, because a connection has at most one task at a time.
   */
  private static Executor handshakePool() {
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    var pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("tls-handshake-", 1).factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    client = ctx.channel().remoteAddress();
    server = ctx.channel().localAddress();
    if (!listener.acceptsClearText()) {
      closeAfter(ctx, timeout.toMillis());
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    cancelDeadline();
  }

  private void closeAfter(ChannelHandlerContext ctx, long millis) {
    cancelDeadline();
    deadline = ctx.executor().schedule(() -> onDeadline(ctx), millis, MILLISECONDS);
  }

  private void cancelDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  /** A connection that has sent nothing is not reported, because TCP health checks do that. */
  private void onDeadline(ChannelHandlerContext ctx) {
    handshakeFailed(isHalfClosed ? new ClosedChannelException() : new TimeoutException());
    ctx.close();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (state == State.AWAITING_FIRST_BYTE && bytes.isReadable()) {
      if (Tls.startsTls(bytes.getByte(bytes.readerIndex()))) {
        startHandshake(ctx);
      } else if (listener.acceptsClearText()) {
        serveClearText(ctx);
      } else {
        rejectClearText(ctx, bytes);
      }
    }
    switch (state) {
      case HANDSHAKING -> {
        handshakeBytes += bytes.readableBytes();
        if (isPaused()) {
          ctx.channel().config().setAutoRead(false);
        }
        ctx.fireChannelRead(bytes);
      }
      case SERVED -> ctx.fireChannelRead(bytes);
      case AWAITING_FIRST_BYTE, REJECTED -> bytes.release();
    }
  }

  private boolean isPaused() {
    return handshakeBytes > MAX_HANDSHAKE_BYTES;
  }

  @Override
  public void read(ChannelHandlerContext ctx) {
    if (!isPaused()) {
      ctx.read();
    }
  }

  /** Steps aside after a handshake, and passes on the input that was held back. */
  private void serveTls(ChannelHandlerContext ctx) {
    state = State.SERVED;
    ctx.pipeline().remove(this);
    if (isHalfClosed) {
      ctx.executor().execute(() -> ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE));
    } else if (isPaused()) {
      ctx.channel().config().setAutoRead(true);
    }
  }

  private void startHandshake(ChannelHandlerContext ctx) {
    state = State.HANDSHAKING;
    if (deadline == null) {
      closeAfter(ctx, timeout.toMillis());
    }
    SSLEngine engine = listener.tls().serverEngine(listener.clientAuth());
    // A client that offers none of the names is served without ALPN instead of being rejected.
    engine.setHandshakeApplicationProtocolSelector((_, offered) ->
        protocol.alpnNames().stream().filter(offered::contains).findFirst().orElse(""));
    // A task whose connection has passed its deadline in the queue is not worth the processor time.
    Executor tasks =
        task ->
            HANDSHAKES.execute(() -> {
              if (ctx.channel().isActive()) {
                task.run();
              }
            });
    SslHandler records = new SslHandler(engine, tasks);
    records.setHandshakeTimeoutMillis(0);
    ctx.pipeline().addAfter(ctx.name(), null, new Gate(ctx, engine));
    ctx.pipeline().addAfter(ctx.name(), null, records);
  }

  private void serveClearText(ChannelHandlerContext ctx) {
    state = State.SERVED;
    listener.clearConnections().incrementAndGet();
    ctx.channel().closeFuture().addListener(_ -> listener.clearConnections().decrementAndGet());
    ctx.pipeline().remove(this);
  }

  private void rejectClearText(ChannelHandlerContext ctx, ByteBuf bytes) {
    reject(Tls.CLEAR_TEXT_RECEIVED);
    int length = Math.min(bytes.readableBytes(), PREFIX_BYTES);
    String reply =
        protocol.clearTextReply().apply(bytes.toString(bytes.readerIndex(), length, ISO_8859_1));
    ctx.writeAndFlush(Unpooled.copiedBuffer(reply, ISO_8859_1));
    linger(ctx);
  }

  private void handshakeFailed(Throwable cause) {
    if (state == State.HANDSHAKING) {
      reject(listener.tls().explainAsServer(cause));
    }
  }

  private void reject(TlsProblem problem) {
    state = State.REJECTED;
    if (listener.tls().recordFailure(problem)) {
      LOG.warn("rejected a connection from {} to the TLS port {}: {}", client, server, problem);
    }
  }

  /** Closes the connection once the client has had time to read what was written (rule 4). */
  private void linger(ChannelHandlerContext ctx) {
    if (isLingering) {
      return;
    }
    isLingering = true;
    if (ctx.channel() instanceof DuplexChannel socket
        && socket.isActive()
        && !socket.isInputShutdown()) {
      ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> socket.shutdownOutput());
      closeAfter(ctx, LINGER_MS);
    } else {
      ctx.close();
    }
  }

  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    if (state == State.REJECTED) {
      ctx.channel().closeFuture().addListener(_ -> promise.trySuccess());
      linger(ctx);
    } else {
      ctx.close(promise);
    }
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    boolean isClearText = ctx.pipeline().get(SslHandler.class) == null;
    if (isClearText && !listener.acceptsClearText()) { // Rule 1.
      ReferenceCountUtil.release(message);
      promise.trySuccess();
    } else {
      ctx.write(message, promise);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (!(event instanceof ChannelInputShutdownEvent)) {
      ctx.fireUserEventTriggered(event);
    } else if (state == State.HANDSHAKING) {
      // Requests may be waiting behind the client's certificate, which is still being verified.
      isHalfClosed = true;
      closeAfter(ctx, LINGER_MS);
    } else {
      ctx.close();
    }
  }

  /** Stands between the TLS engine and the application for as long as the connection is open. */
  private final class Gate extends ChannelInboundHandlerAdapter {

    private final ChannelHandlerContext acceptor;
    private final SSLEngine engine;

    /** Set by the thread that reloads, so that no further request is executed (rule 1). */
    private volatile boolean isUntrusted;

    Gate(ChannelHandlerContext acceptor, SSLEngine engine) {
      this.acceptor = acceptor;
      this.engine = engine;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
      if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
        ctx.fireUserEventTriggered(event);
      } else if (handshake.isSuccess()) {
        register(ctx);
      } else {
        handshakeFailed(handshake.cause()); // Netty sends the alert next, and then closes.
      }
    }

    private void register(ChannelHandlerContext ctx) {
      if (state != State.HANDSHAKING) {
        return;
      }
      serveTls(acceptor);
      if (engine.getSession().getProtocol().equals("TLSv1.2")) {
        engine.setEnabledCipherSuites(new String[0]); // Rule 5.
      }
      Tls.Registration registration = listener.tls().register(engine, this::closeUntrusted);
      ctx.channel().closeFuture().addListener(_ -> registration.close());
    }

    /** Closes the socket directly, because the application would first finish its open calls. */
    private void closeUntrusted(TlsProblem problem) {
      isUntrusted = true;
      if (listener.tls().recordFailure(problem)) {
        LOG.warn("closed the connection from {} to the TLS port {}: {}", client, server, problem);
      }
      acceptor.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      register(ctx); // In case Netty delivers the first data before the end of the handshake.
      if (state == State.SERVED && !isUntrusted) {
        ctx.fireChannelRead(message);
      } else {
        ReferenceCountUtil.release(message);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      LOG.debug("the TLS connection from {} failed: {}", client, cause.toString());
      handshakeFailed(cause);
      ctx.close(); // Rule 6.
    }
  }
}
