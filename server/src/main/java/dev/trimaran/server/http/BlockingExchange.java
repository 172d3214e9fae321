package dev.trimaran.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * One request to a port from {@link HttpPort#openBlocking}, and its response. An exchange belongs
 * to the thread that handles it. Writes block until the data has been passed to the operating
 * system, so a slow client slows down only its own handler.
 */
public final class BlockingExchange {

  /** Answers the requests of a port. An exception or a missing response closes the connection. */
  @FunctionalInterface
  public interface Responder {
    void respond(BlockingExchange exchange) throws IOException, InterruptedException;
  }

  private static final int CHUNK_BYTES = 16 << 10;

  /**
   * A client that reads nothing for this long is disconnected, because its handler holds memory.
   */
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  private final Channel channel;
  private final HttpRequest request;
  private final RequestTarget target;
  private final byte[] body;
  private final HttpHeaders responseHeaders = new DefaultHttpHeaders();
  private boolean keepAlive;
  private boolean hasResponded;
  private boolean hasLostConnection;
  private @Nullable OutputStream stream;

  BlockingExchange(Channel channel, HttpRequest request, byte[] body) {
    this.channel = channel;
    this.request = request;
    this.target = RequestTarget.parse(request.uri());
    this.body = body;
    this.keepAlive = HttpUtil.isKeepAlive(request);
  }

  public String method() {
    return request.method().name();
  }

  public String path() {
    return target.path();
  }

  /** Returns the undecoded query string without the question mark, or an empty string. */
  public String query() {
    return target.query();
  }

  /** Returns the first request header with the given name, or null if there is none. */
  public @Nullable String header(String name) {
    return request.headers().get(name);
  }

  /**
   * Returns the request body. A body that exceeds {@link HttpLimits#bodyBytes} is truncated to one
   * byte more than that limit, so that the handler can reject it in its own error format.
   */
  public byte[] body() {
    return body;
  }

  /** Returns whether the request arrived over TLS. */
  public boolean isEncrypted() {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  /** Returns whether the client has presented a certificate, which the handshake has verified. */
  public boolean hasClientCertificate() {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    try {
      return tls != null && tls.engine().getSession().getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  /** Sets a response header. Call this method before responding. */
  public void setHeader(String name, String value) {
    responseHeaders.set(name, value);
  }

  /** Closes the connection after the response. Call this method before responding. */
  public void disableKeepAlive() {
    keepAlive = false;
  }

  /**
   * Sends a complete response.
   *
   * @throws IOException if the connection is closed, or a response has already been started
   */
  public void respond(int status, String contentType, byte[] content) throws IOException {
    var response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            Unpooled.wrappedBuffer(content));
    HttpUtil.setContentLength(response, content.length);
    start(response, contentType);
  }

  /**
   * Starts a successful response of unknown length, which ends when the handler returns.
   *
   * @throws IOException if the connection is closed, or a response has already been started
   */
  public OutputStream stream(String contentType) throws IOException {
    return stream(200, contentType);
  }

  /** Like {@link #stream(String)}, with any status. */
  public OutputStream stream(int status, String contentType) throws IOException {
    var response =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
    // HTTP/1.0 has no chunks, so only closing the connection can mark the end of the response.
    boolean hasChunks = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
    HttpUtil.setTransferEncodingChunked(response, hasChunks);
    keepAlive &= hasChunks;
    start(response, contentType);
    stream = new BufferedOutputStream(new Chunks(), CHUNK_BYTES);
    return stream;
  }

  private void start(HttpResponse response, String contentType) throws IOException {
    if (hasResponded) {
      throw new IOException("the response has already been started");
    }
    hasResponded = true;
    response
        .headers()
        .add(responseHeaders)
        .set(HttpHeaderNames.CONTENT_TYPE, contentType)
        .set(
            HttpHeaderNames.CONNECTION,
            keepAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
    send(response);
  }

  /** Returns whether a write has failed because the connection is closed. */
  public boolean hasLostConnection() {
    return hasLostConnection;
  }

  /** Ends the response, and returns whether the connection can carry another request. */
  boolean finish() throws IOException {
    if (stream != null) {
      stream.flush();
      send(LastHttpContent.EMPTY_LAST_CONTENT);
    }
    return hasResponded && keepAlive;
  }

  private void send(Object message) throws IOException {
    if (!channel.isActive()) {
      hasLostConnection = true;
      throw new IOException("the connection is closed");
    }
    ChannelFuture written = channel.writeAndFlush(message);
    if (!written.awaitUninterruptibly(WRITE_TIMEOUT.toMillis())) {
      channel.close().awaitUninterruptibly();
    }
    if (!written.isSuccess()) {
      hasLostConnection = true;
      throw new IOException("the connection is closed", written.cause());
    }
  }

  /** Sends each write in small chunks. The array is not copied, because the write blocks. */
  private final class Chunks extends OutputStream {

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
        int size = Math.min(CHUNK_BYTES, length - sent);
        send(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes, offset + sent, size)));
      }
    }
  }
}
