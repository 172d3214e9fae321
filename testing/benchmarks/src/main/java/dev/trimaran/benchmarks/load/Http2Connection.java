package dev.trimaran.benchmarks.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.collection.IntObjectHashMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection with a fixed number of requests in flight. Each response triggers the next
 * request, which is sent either as a new gRPC call or on a long-lived streaming call. New requests
 * are buffered while responses are being read, and are then sent together in a single write. In an
 * open loop, a client instead stays idle after its response, until the schedule calls for another
 * request.
 */
final class Http2Connection extends ByteToMessageDecoder {

  private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
  private static final int MAX_FRAME_BYTES = 16_384;
  private static final int WINDOW_UPDATE_BYTES = 1 << 20;
  private static final int WINDOW_BYTES = 1 << 30;
  private static final int DEFAULT_WINDOW_BYTES = 65_535;

  private final LoadRun run;
  private final Workload workload;
  private final Clients clients;
  private final byte[] firstBlock;
  private final DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader(false);
  private final Frames frames = new Frames();
  private final IntObjectHashMap<Call> calls = new IntObjectHashMap<>();
  private @Nullable ByteBuf pending;
  private int nextStream = 1;
  private long sendWindow = DEFAULT_WINDOW_BYTES;
  private int initialStreamWindow = DEFAULT_WINDOW_BYTES;
  private int received;
  private final Deque<Call> idle = new ArrayDeque<>();
  private @Nullable Future<?> schedule;
  private long nextDueNanos;

  /** The request in flight for one client. The object is reused for the next request. */
  private static final class Call {
    final int client;
    final ReplyState reply;
    final ByteBuf unsent = Unpooled.buffer();

    /** The bytes sent on the stream, minus the increments of the stream's window. */
    long usedWindow;

    int stream;
    long startedNanos;

    Call(int client, ReplyState reply) {
      this.client = client;
      this.reply = reply;
    }
  }

  /**
   * The range of simulated clients that share one connection.
   *
   * @param first the number of the first client
   */
  record Clients(int first, int count) {}

  Http2Connection(LoadRun run, Workload workload, Clients clients, String authority) {
    this.run = run;
    this.workload = workload;
    this.clients = clients;
    this.firstBlock = HeaderBlock.first(workload.path(), authority);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    ByteBuf out = pending(ctx);
    out.writeBytes(PREFACE);
    header(out, 12, Http2FrameTypes.SETTINGS, 0, 0);
    out.writeShort(2).writeInt(0); // Disable server push.
    out.writeShort(4).writeInt(WINDOW_BYTES); // Set a per-stream window large enough for big reads.
    header(out, 4, Http2FrameTypes.WINDOW_UPDATE, 0, 0);
    out.writeInt(WINDOW_BYTES);
    for (int i = 0; i < clients.count(); i++) {
      var call = new Call(clients.first() + i, new ReplyState(workload.checkedByteOffset()));
      if (run.intervalNanos() > 0) {
        idle.push(call);
      } else {
        open(ctx, call);
        send(ctx, call);
      }
    }
    flushPending(ctx);
    if (run.intervalNanos() > 0) {
      nextDueNanos = System.nanoTime();
      schedule =
          ctx.executor()
              .scheduleAtFixedRate(() -> sendDue(ctx), 0, run.intervalNanos(), NANOSECONDS);
    }
  }

  /** Starts the calls that are due in an open loop, as far as there are idle clients. */
  private void sendDue(ChannelHandlerContext ctx) {
    long now = System.nanoTime();
    while (nextDueNanos - now <= 0 && !run.endsBefore(nextDueNanos) && !idle.isEmpty()) {
      Call call = idle.pop();
      open(ctx, call);
      send(ctx, call);
      call.startedNanos = nextDueNanos;
      nextDueNanos += run.intervalNanos();
    }
    flushPending(ctx);
    if (calls.isEmpty() && run.endsBefore(nextDueNanos)) {
      ctx.close();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
    super.channelReadComplete(ctx);
    flushPending(ctx);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    release();
    if (schedule != null) {
      schedule.cancel(false);
      if (!calls.isEmpty() || !run.endsBefore(nextDueNanos)) {
        run.fail("the server closed a connection");
      }
    }
    run.onConnectionClosed();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    run.fail(cause.toString());
    ctx.close();
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext ctx) {
    release();
    reader.close();
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
      throws Http2Exception {
    reader.readFrame(ctx, in, frames);
  }

  /** Starts a call. */
  private void open(ChannelHandlerContext ctx, Call call) {
    call.stream = nextStream;
    call.usedWindow = 0;
    nextStream += 2;
    calls.put(call.stream, call);
    byte[] block = call.stream == 1 ? firstBlock : HeaderBlock.SUBSEQUENT_REQUESTS;
    ByteBuf out = pending(ctx);
    header(out, block.length, Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, call.stream);
    out.writeBytes(block);
  }

  private void send(ChannelHandlerContext ctx, Call call) {
    call.startedNanos = System.nanoTime();
    call.reply.reset();
    workload.write(call.unsent.clear(), call.client);
    data(ctx, call);
  }

  /** Writes as much of the request as the server's flow-control windows allow. */
  private void data(ChannelHandlerContext ctx, Call call) {
    ByteBuf body = call.unsent;
    while (body.isReadable()) {
      long window = Math.min(sendWindow, initialStreamWindow - call.usedWindow);
      if (window <= 0) {
        return;
      }
      int size = (int) Math.min(window, Math.min(MAX_FRAME_BYTES, body.readableBytes()));
      boolean ends = size == body.readableBytes() && !workload.usesStreamingCall();
      ByteBuf out = pending(ctx);
      header(out, size, Http2FrameTypes.DATA, ends ? Http2Flags.END_STREAM : 0, call.stream);
      out.writeBytes(body, size);
      sendWindow -= size;
      call.usedWindow += size;
    }
  }

  /** Handles a response on a long-lived streaming call. */
  private void onResponse(ChannelHandlerContext ctx, Call call) {
    if (recordCompletion(call, "")) {
      send(ctx, call);
    } else {
      header(pending(ctx), 0, Http2FrameTypes.DATA, Http2Flags.END_STREAM, call.stream);
    }
  }

  private void onCallEnded(ChannelHandlerContext ctx, int stream, String status) {
    Call call = calls.remove(stream);
    if (call == null) {
      return;
    }
    boolean more = false;
    if (!workload.usesStreamingCall()) {
      more = recordCompletion(call, status.equals("0") ? "" : status);
    } else if (!status.equals("0")) {
      run.fail("grpc-status " + status);
    }
    if (schedule != null) {
      idle.push(call);
    } else if (more) {
      open(ctx, call);
      send(ctx, call);
    } else if (calls.isEmpty()) {
      ctx.close();
    }
  }

  /**
   * Records the outcome of a request.
   *
   * @param failure the call's error, or empty if there was none
   * @return whether the client should send another request
   */
  private boolean recordCompletion(Call call, String failure) {
    ReplyState reply = call.reply;
    boolean isSuccess =
        failure.isEmpty() && workload.isCorrect(call.client, reply.capturedByte(), reply.bytes());
    if (!isSuccess) {
      run.recordError(
          "grpc-status "
              + (failure.isEmpty() ? "0" : failure)
              + ", reply of "
              + reply.bytes()
              + " bytes, field "
              + (reply.capturedByte() >> 3));
    }
    return run.recordCompletion(call.startedNanos, isSuccess);
  }

  private ByteBuf pending(ChannelHandlerContext ctx) {
    ByteBuf buffer = pending;
    if (buffer == null) {
      buffer = ctx.alloc().directBuffer(4096);
      pending = buffer;
    }
    return buffer;
  }

  private void flushPending(ChannelHandlerContext ctx) {
    ByteBuf buffer = pending;
    if (buffer != null) {
      pending = null;
      ctx.writeAndFlush(buffer, ctx.voidPromise());
    }
  }

  private void release() {
    ByteBuf buffer = pending;
    if (buffer != null) {
      pending = null;
      buffer.release();
    }
  }

  private static void header(ByteBuf out, int length, int type, int flags, int stream) {
    out.writeMedium(length);
    out.writeByte(type);
    out.writeByte(flags);
    out.writeInt(stream);
  }

  /** Handles the frames from the server. */
  private final class Frames extends Http2FrameAdapter {

    @Override
    public int onDataRead(
        ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean endOfStream) {
      Call call = calls.get(streamId);
      int bytes = data.readableBytes() + padding;
      if (call != null) {
        call.reply.add(data);
        workload.received(data, call.client);
        if (workload.usesStreamingCall() && call.reply.hasMessage()) {
          onResponse(ctx, call);
        }
      }
      received += bytes;
      if (received >= WINDOW_UPDATE_BYTES) {
        ByteBuf out = pending(ctx);
        header(out, 4, Http2FrameTypes.WINDOW_UPDATE, 0, 0);
        out.writeInt(received);
        received = 0;
      }
      return bytes;
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext ctx,
        int streamId,
        Http2Headers headers,
        int padding,
        boolean endOfStream) {
      if (endOfStream) {
        CharSequence status = headers.get("grpc-status");
        onCallEnded(ctx, streamId, status == null ? "missing" : status.toString());
      }
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int streamId, long errorCode) {
      onCallEnded(ctx, streamId, "reset " + errorCode);
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
      header(pending(ctx), 0, Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
      if (settings.initialWindowSize() instanceof Integer bytes) {
        initialStreamWindow = bytes;
        calls.values().forEach(call -> data(ctx, call));
      }
    }

    @Override
    public void onPingRead(ChannelHandlerContext ctx, long data) {
      ByteBuf out = pending(ctx);
      header(out, 8, Http2FrameTypes.PING, Http2Flags.ACK, 0);
      out.writeLong(data);
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int streamId, int increment) {
      if (streamId == 0) {
        sendWindow += increment;
        calls.values().forEach(call -> data(ctx, call));
      } else if (calls.get(streamId) instanceof Call call) {
        call.usedWindow -= increment;
        data(ctx, call);
      }
    }

    @Override
    public void onGoAwayRead(
        ChannelHandlerContext ctx, int lastStreamId, long errorCode, ByteBuf debugData) {
      run.fail("the server sent GOAWAY: " + debugData.toString(US_ASCII));
    }
  }
}
