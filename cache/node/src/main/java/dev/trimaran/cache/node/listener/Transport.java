package dev.trimaran.cache.node.listener;

import dev.trimaran.base.hosting.Hosting;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;
import java.util.Locale;

/** The I/O mechanism used to serve sockets. */
public enum Transport {
  /** The best available transport: epoll on Linux, and NIO elsewhere. */
  AUTO,
  EPOLL,
  IO_URING,
  NIO;

  /** Returns the transport with the given configuration name. */
  public static Transport named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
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
  public SocketLoop loop(String name, boolean daemon) {
    IoHandlerFactory factory =
        switch (resolved()) {
          case EPOLL -> EpollIoHandler.newFactory(0, BusyPolling.factory());
          case IO_URING -> IoUringIoHandler.newFactory();
          case AUTO, NIO -> NioIoHandler.newFactory();
        };
    return new SocketLoop(factory, name, daemon || Hosting.isGuest());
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
