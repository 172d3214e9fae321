package dev.trimaran.server.http;

import dev.trimaran.base.memory.Holder;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.server.admission.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reserves the memory of each HTTP/1.1 request. The aggregator behind this handler gets a body in
 * one piece, or a {@link Rejection} as the result of decoding.
 */
final class RequestAdmission extends ChannelInboundHandlerAdapter {

  /** The reason why a valid request is not handled. */
  static final class Rejection extends Exception {
    private static final long serialVersionUID = 1;

    final transient HttpReply reply;

    Rejection(HttpReply reply) {
      super(null, null, false, false);
      this.reply = reply;
    }
  }

  private static final int REQUEST_BYTES = 2 << 10;

  /** The heap of a header's entry, name and value, without their text. */
  private static final int HEADER_BYTES = 128;

  /** The decoder never shrinks its line buffer, so a longer line ends the connection. */
  private static final int MAX_KEPT_LINE_BYTES = 8 << 10;

  /** Must precede the codec. */
  final PartialHead partialHead;

  private final ClientConnection connection;
  private final HttpBackpressure backpressure;
  private final int maxBodyBytes;
  private final Set<Ticket> open = new HashSet<>();
  private @Nullable Ticket current;
  private boolean hasRejected;

  RequestAdmission(Channel channel, HttpBackpressure backpressure, int maxBodyBytes) {
    this.connection = ClientConnection.of(channel);
    this.backpressure = backpressure;
    this.maxBodyBytes = maxBodyBytes;
    partialHead = new PartialHead(channel);
  }

  /** Hands over the memory of the request that the aggregator has just completed. */
  Ticket take() {
    Ticket ticket = Objects.requireNonNull(current);
    current = null;
    return ticket;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object part) {
    partialHead.reset();
    if (hasRejected || !ctx.channel().isActive()) {
      ReferenceCountUtil.release(part);
    } else if (((HttpObject) part).decoderResult().isFailure()) {
      ctx.fireChannelRead(part);
    } else if (part instanceof HttpRequest request) {
      start(ctx, request);
    } else {
      try {
        if (current != null) {
          current.receive((HttpContent) part);
        }
      } finally {
        ReferenceCountUtil.release(part);
      }
    }
  }

  private void start(ChannelHandlerContext ctx, HttpRequest request) {
    if (current != null && current.body.isWaiting()) {
      current.body.reject(connection.describeCallLimit()); // Pipelined requests cannot wait.
      return;
    }
    if (current != null) {
      take().close(); // The aggregator has rejected its expectation.
    }
    int longestLine = request.uri().length();
    int bytes = REQUEST_BYTES + 3 * longestLine;
    for (Map.Entry<String, String> header : request.headers()) {
      int length = header.getKey().length() + header.getValue().length();
      longestLine = Math.max(longestLine, length);
      bytes += HEADER_BYTES + 2 * length;
    }
    if (connection.isProbe() || longestLine > MAX_KEPT_LINE_BYTES) {
      HttpUtil.setKeepAlive(request, false);
    }
    long length =
        HttpUtil.isTransferEncodingChunked(request) ? -1 : HttpUtil.getContentLength(request, -1L);
    if (connection.isProbe() && request.method().equals(HttpMethod.POST)) {
      fail(
          ctx,
          request,
          RequestBody.rejection("the node has too many connections; retry on another node"));
    } else if (!connection.tryOpenCall(bytes, open.isEmpty())) {
      fail(ctx, request, RequestBody.rejection(connection.describeCallLimit()));
    } else {
      current = new Ticket(ctx, bytes, length);
      open.add(current);
      if (length > maxBodyBytes) {
        take().close(); // The aggregator rejects the request.
      }
      ctx.fireChannelRead(request);
    }
  }

  private void fail(ChannelHandlerContext ctx, HttpObject part, HttpReply reply) {
    hasRejected = true;
    backpressure.discardInput(ctx);
    part.setDecoderResult(DecoderResult.failure(new Rejection(reply)));
    ctx.fireChannelRead(part);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    connection.guard().unwatch(partialHead);
    partialHead.reset();
    List.copyOf(open).forEach(Ticket::close);
    ctx.fireChannelInactive();
  }

  /** The memory of one request. */
  final class Ticket implements RequestBody.Listener {
    final RequestBody body;
    private final ChannelHandlerContext ctx;
    private final int callBytes;
    private boolean isEmpty = true;
    private boolean hasEnded;
    private @Nullable HttpReply rejection;

    private Ticket(ChannelHandlerContext ctx, int callBytes, long length) {
      this.ctx = ctx;
      this.callBytes = callBytes;
      body = new RequestBody(connection, length, maxBodyBytes, this);
    }

    private void receive(HttpContent part) {
      hasEnded = part instanceof LastHttpContent;
      isEmpty &= !part.content().isReadable();
      if (rejection != null) {
        rejected(rejection);
      } else if (isEmpty && hasEnded) {
        ctx.fireChannelRead(LastHttpContent.EMPTY_LAST_CONTENT); // A probe never waits.
      } else {
        body.receive(part.content(), hasEnded);
        resumed();
      }
    }

    @Override
    public void complete(byte[] bytes) {
      ctx.fireChannelRead(new DefaultLastHttpContent(Unpooled.wrappedBuffer(bytes)));
    }

    /**
     * Closing a connection with unread input would reset it, and the client could miss the reply.
     */
    @Override
    public void rejected(HttpReply reply) {
      rejection = reply;
      if (hasEnded || reply.equals(HttpHandler.TOO_LONG)) {
        fail(ctx, new DefaultLastHttpContent(), reply);
      }
    }

    @Override
    public void resumed() {
      backpressure.setWaitingForMemory(ctx, body.isWaiting());
    }

    void close() {
      if (open.remove(this)) {
        body.close();
        connection.closeCall(callBytes);
      }
    }
  }

  /** Counts the headers or trailers that the codec holds before it passes them on. */
  final class PartialHead extends ChannelInboundHandlerAdapter implements Holder {
    /** The codec gets input in such pieces, which limits the error of the count. */
    private static final int PIECE_BYTES = 2 << 10;

    private static final int PIECE_LINES = 32;

    private final Channel channel;
    private final Reservation memory = connection.pool(Purpose.REQUESTS).newReservation();
    private long pendingBytes;

    private PartialHead(Channel channel) {
      this.channel = channel;
    }

    private void reset() {
      pendingBytes = 0;
      memory.set(0);
    }

    /** The pieces are copies, because an incomplete line would pin the whole read buffer. */
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      ByteBuf input = (ByteBuf) message;
      try {
        while (input.isReadable() && !hasRejected && channel.isActive()) {
          ctx.fireChannelRead(nextPiece(input));
          if (pendingBytes > REQUEST_BYTES) {
            reserve();
          }
        }
      } finally {
        input.release();
      }
    }

    private ByteBuf nextPiece(ByteBuf input) {
      int end = input.readerIndex();
      int maxEnd = Math.min(end + PIECE_BYTES, input.writerIndex());
      for (int lines = 0; lines < PIECE_LINES && end < maxEnd; lines++) {
        int lineEnd = input.indexOf(end, maxEnd, (byte) '\n');
        end = lineEnd < 0 ? maxEnd : lineEnd + 1;
        pendingBytes += HEADER_BYTES;
      }
      byte[] piece = new byte[end - input.readerIndex()];
      input.readBytes(piece);
      pendingBytes += 4L * piece.length;
      return Unpooled.wrappedBuffer(piece);
    }

    private void reserve() {
      if (connection.hasNodeTooManyCalls() || !memory.tryReserve(pendingBytes - memory.bytes())) {
        hasRejected = true; // With TLS, the connection may take a while to close.
        connection.abort();
      } else {
        connection.guard().watch(this, Policy.Stall.HEADERS);
      }
    }

    @Override
    public long heldBytes() {
      return memory.bytes();
    }

    @Override
    public void evict() {
      connection.abort();
    }
  }
}
