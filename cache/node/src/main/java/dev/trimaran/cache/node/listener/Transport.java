package dev.trimaran.cache.node.listener;

import dev.trimaran.base.hosting.Hosting;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import jdk.net.ExtendedSocketOptions;

/** The I/O mechanism used to serve sockets. */
public enum Transport {
  /** The best available transport: epoll on Linux, and NIO elsewhere. */
  AUTO,
  EPOLL,
  IO_URING,
  NIO;

  /**
   * The stack size of a loop's thread. It is large because Lua scripts run on this stack. The
   * operating system commits only the pages that are used.
   */
  private static final long STACK_BYTES = 32L << 20;

  /** Returns the transport with the given configuration name. */
  public static Transport named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Returns the socket options for TCP keepalive probes, under this transport's names. */
  public Map<ChannelOption<Integer>, Integer> keepAlive(
      int idleSeconds, int intervalSeconds, int probes) {
    Transport used = resolved();
    if (used == EPOLL) {
      return Map.of(
          EpollChannelOption.TCP_KEEPIDLE, idleSeconds,
          EpollChannelOption.TCP_KEEPINTVL, intervalSeconds,
          EpollChannelOption.TCP_KEEPCNT, probes);
    }
    if (used == IO_URING) {
      return Map.of(
          IoUringChannelOption.TCP_KEEPIDLE, idleSeconds,
          IoUringChannelOption.TCP_KEEPINTVL, intervalSeconds,
          IoUringChannelOption.TCP_KEEPCNT, probes);
    }
    if (ModuleLayer.boot().findModule("jdk.net").isEmpty()) {
      return Map.of(); // A modular application that runs a test cluster may lack this module.
    }
    return Map.of(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), idleSeconds,
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), intervalSeconds,
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), probes);
  }

  /** Resolves {@link #AUTO} to a concrete transport. Other values are returned unchanged. */
  Transport resolved() {
    if (this != AUTO) {
      return this;
    }
    return !Hosting.isGuest() && Epoll.isAvailable() ? EPOLL : NIO;
  }

  /**
   * Returns the reason why this transport is unavailable, or an empty string if it is available.
   */
  public String unavailableReason() {
    if (Hosting.isGuest() && resolved() != NIO) {
      return "a server inside another program supports only nio";
    }
    Throwable cause =
        switch (resolved()) {
          case EPOLL -> Epoll.unavailabilityCause();
          case IO_URING -> IoUring.unavailabilityCause();
          case AUTO, NIO -> null;
        };
    return cause == null ? "" : String.valueOf(cause.getMessage());
  }

  /**
   * Creates an event loop that uses this transport.
   *
   * @param name the name of the event loop's thread
   * @param daemon whether the thread is a daemon thread
   */
  public EventLoop loop(String name, boolean daemon) {
    ThreadFactory threads =
        new DefaultThreadFactory(name, daemon || Hosting.isGuest()) {
          @Override
          protected Thread newThread(Runnable work, String numbered) {
            return new FastThreadLocalThread(threadGroup, work, numbered, STACK_BYTES);
          }
        };
    BusyPolling polling = BusyPolling.create();
    IoHandlerFactory factory =
        switch (resolved()) {
          case EPOLL -> EpollIoHandler.newFactory(0, () -> polling);
          case IO_URING -> IoUringIoHandler.newFactory();
          case AUTO, NIO -> NioIoHandler.newFactory();
        };
    return new SocketLoop(factory, threads, polling);
  }

  public Class<? extends SocketChannel> channel() {
    return switch (resolved()) {
      case EPOLL -> EpollSocketChannel.class;
      case IO_URING -> IoUringSocketChannel.class;
      case AUTO, NIO -> NioSocketChannel.class;
    };
  }

  public Class<? extends ServerSocketChannel> serverChannel() {
    return switch (resolved()) {
      case EPOLL -> EpollServerSocketChannel.class;
      case IO_URING -> IoUringServerSocketChannel.class;
      case AUTO, NIO -> NioServerSocketChannel.class;
    };
  }
}
