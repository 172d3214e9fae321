package dev.trimaran.cache.node.bus;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ConnectTimeoutException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The sending end of one channel to one address. It connects when it has a frame to send. */
final class Dialer {

  /** Frames are dropped for so long after an attempt has failed. */
  private static final long REST_MS = 50;

  private final TcpBus bus;
  private final String address;
  private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
  private @Nullable Channel channel;
  private boolean dialling;
  private boolean ready;

  /** When it last had nothing to send, or got a frame out. */
  private long movedMs;

  private long failedMs = Long.MIN_VALUE / 2;

  Dialer(TcpBus bus, String address) {
    this.bus = bus;
    this.address = address;
  }

  /** Sends a frame at the next {@link #flush}. */
  void add(byte[] frame) {
    long now = bus.nowMs();
    if (!dialling && channel == null) {
      if (now - failedMs < REST_MS) {
        return;
      }
      dial();
    }
    if (waiting.isEmpty()) {
      movedMs = now;
    } else if (now - movedMs > TcpBus.PATIENCE_MS) {
      waiting.clear();
      movedMs = now;
      if (channel != null) {
        channel.close();
      }
    }
    waiting.add(frame);
  }

  void flush() {
    Channel to = channel;
    if (to != null && ready && !waiting.isEmpty() && to.isWritable()) {
      movedMs = bus.nowMs();
      while (!waiting.isEmpty() && to.isWritable()) {
        BusFrames.write(to, waiting.remove());
      }
      to.flush();
    }
  }

  /** A name may take seconds to resolve, so that is not done on the loop. */
  private void dial() {
    dialling = true;
    Thread.startVirtualThread(() -> {
      InetSocketAddress resolved = TcpBus.resolve(address);
      bus.later(() -> connect(resolved));
    });
  }

  private void connect(InetSocketAddress to) {
    if (to.isUnresolved()) {
      failed(true);
      return;
    }
    ChannelFuture attempt = bus.connect(to, new Greeter());
    attempt.addListener(_ -> {
      if (attempt.isSuccess()) {
        dialling = false;
        channel = attempt.channel();
        attempt.channel().closeFuture().addListener(_ -> closed());
      } else {
        failed(!(attempt.cause() instanceof ConnectTimeoutException));
      }
    });
  }

  private void failed(boolean isRefused) {
    dialling = false;
    failedMs = bus.nowMs();
    waiting.clear();
    if (isRefused) {
      bus.receiver.unreachable(address);
    }
  }

  /** It dials again at once: a refusal shows that the process has ended. */
  private void closed() {
    boolean wasReady = ready;
    channel = null;
    ready = false;
    if (wasReady && bus.isOpen()) {
      dial();
    } else {
      failed(false);
    }
  }

  private final class Greeter extends BusFrames {

    private final Handshake handshake = new Handshake(bus.identity.secret());
    private boolean answered;

    @Override
    void received(ChannelHandlerContext context, byte[] frame) {
      byte[] answer = answered ? null : handshake.answer(frame, bus.identity.address());
      if (answer != null) {
        answered = true;
        send(context.channel(), answer);
      } else if (answered && handshake.isWelcome(frame)) {
        proved = true;
        ready = true;
        Dialer.this.flush();
      } else {
        context.close();
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      bus.later(Dialer.this::flush);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
      if (answered && !proved) {
        bus.warn(
            "the node at "
                + address
                + " rejected the connection; check that both nodes have the same cluster secret");
      }
      super.channelInactive(context);
    }
  }
}
