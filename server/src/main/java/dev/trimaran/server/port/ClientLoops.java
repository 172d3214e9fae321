package dev.trimaran.server.port;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.cache.node.listener.BusyPolling;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.events.node.model.CallThreads;
import dev.trimaran.io.loop.EventLoopThreads;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The event loops that serve client connections.
 *
 * @param acceptor the event loop that accepts connections. On a busy loop, a burst of new clients
 *     would wait too long to be accepted.
 * @param loopThreads the threads of the event loops
 * @param type the type of the listening sockets
 */
public record ClientLoops(
    EventLoopGroup group,
    EventLoopGroup acceptor,
    EventLoopThreads loopThreads,
    Class<? extends ServerChannel> type)
    implements CallThreads, AutoCloseable {

  public static ClientLoops start() {
    boolean epoll = !Hosting.isGuest() && Epoll.isAvailable();
    IoHandlerFactory handlers =
        epoll ? EpollIoHandler.newFactory(0, BusyPolling::create) : NioIoHandler.newFactory();
    // Use half of the processors, and leave the rest for replicating and applying the log.
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    var loopThreads = new EventLoopThreads("clients");
    var group = new YieldingGroup(threads, loopThreads, handlers);
    loopThreads.setGroup(group);
    var acceptor =
        new MultiThreadIoEventLoopGroup(
            1,
            new DefaultThreadFactory("acceptor", Hosting.isGuest()),
            epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    return new ClientLoops(
        group,
        acceptor,
        loopThreads,
        epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
  }

  /**
   * Event loops that read their sockets even while tasks keep arriving. A large response is written
   * by tasks that each submit the next one, and by default Netty runs tasks for a whole second.
   */
  private static final class YieldingGroup extends MultiThreadIoEventLoopGroup {

    /** Netty compares this limit with the clock after every 64 tasks. */
    private static final long MAX_TASK_TIME_MS = 2;

    YieldingGroup(int threads, EventLoopThreads factory, IoHandlerFactory handlers) {
      super(threads, factory, handlers);
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... args) {
      return new SingleThreadIoEventLoop(
          this,
          executor,
          handlers,
          Integer.MAX_VALUE,
          RejectedExecutionHandlers.reject(),
          MAX_TASK_TIME_MS);
    }
  }

  /**
   * Returns TCP keepalive options that detect a vanished client after five minutes. The first probe
   * is sent after 30 seconds of silence, and further probes follow every 30 seconds.
   */
  Map<ChannelOption<Integer>, Integer> keepAlive() {
    boolean epoll = type.equals(EpollServerSocketChannel.class);
    return (epoll ? Transport.EPOLL : Transport.NIO).keepAlive(30, 30, 9);
  }

  /**
   * Returns an option that limits the unsent data in the kernel, where the transport has one. A
   * small reply cannot overtake that data, which could otherwise be megabytes for each connection.
   */
  Map<ChannelOption<Long>, Long> unsentLimit() {
    return type.equals(EpollServerSocketChannel.class)
        ? Map.of(EpollChannelOption.TCP_NOTSENT_LOWAT, 256L << 10)
        : Map.of();
  }

  /**
   * Returns the event loop of the calling thread, or null if the thread is not an event loop. A
   * task submitted to the loop runs after the loop has read all sockets that have data.
   */
  @Override
  public @Nullable Executor current() {
    return loopThreads.current();
  }

  @Override
  public void close() {
    acceptor.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
