package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Consumer;

/** The server's end of a simulated client connection. Strings represent bytes as ISO 8859-1. */
final class SimulatedSocket extends AbstractChannel {

  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  /** Uses the heap even for direct buffers, which are slow to allocate without a pool. */
  private static final ByteBufAllocator HEAP =
      new AbstractByteBufAllocator() {
        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
          return Unpooled.buffer(initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
          return newHeapBuffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
          return false;
        }
      };

  private final ChannelConfig config = new DefaultChannelConfig(this).setAllocator(HEAP);
  private final int port;
  private final int clientPort;
  private final Consumer<String> onWrite;
  private final Runnable onClose;
  private boolean open = true;

  SimulatedSocket(int port, int clientPort, Consumer<String> onWrite, Runnable onClose) {
    super(null);
    this.port = port;
    this.clientPort = clientPort;
    this.onWrite = onWrite;
    this.onClose = onClose;
  }

  static InetSocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Passes bytes from the client to the server. */
  void receive(String bytes) {
    if (open) {
      pipeline()
          .fireChannelRead(Unpooled.wrappedBuffer(bytes.getBytes(ISO_8859_1)))
          .fireChannelReadComplete();
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer buffer) {
    while (buffer.current() instanceof ByteBuf bytes) {
      onWrite.accept(bytes.toString(ISO_8859_1));
      buffer.remove();
    }
  }

  @Override
  protected void doClose() {
    open = false;
    onClose.run();
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doBeginRead() {}

  @Override
  protected void doBind(SocketAddress localAddress) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        throw new UnsupportedOperationException();
      }
    };
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return loop instanceof SimulatedEventLoop;
  }

  @Override
  protected SocketAddress localAddress0() {
    return address(port);
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return address(clientPort);
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }
}
