package dev.trimaran.cache.node.listener;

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

/** By which system calls sockets are served. */
public enum Transport {
  /** The best that works here: epoll on Linux, else NIO. */
  AUTO,
  EPOLL,
  IO_URING,
  NIO;

  /** By its name in the configuration. */
  public static Transport named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** What {@link #AUTO} stands for here; anything else as it is. */
  Transport resolved() {
    if (this != AUTO) {
      return this;
    }
    return Epoll.isAvailable() ? EPOLL : NIO;
  }

  /** Why it can't be used here, empty where it can. */
  public String obstacle() {
    Throwable cause =
        switch (resolved()) {
          case EPOLL -> Epoll.unavailabilityCause();
          case IO_URING -> IoUring.unavailabilityCause();
          case AUTO, NIO -> null;
        };
    return cause == null ? "" : String.valueOf(cause.getMessage());
  }

  /**
   * A loop that serves sockets in this way.
   *
   * @param name of its thread
   * @param daemon whether the process may end while the thread runs
   */
  public SocketLoop loop(String name, boolean daemon) {
    IoHandlerFactory factory =
        switch (resolved()) {
          case EPOLL -> EpollIoHandler.newFactory(0, BusyPolling.factory());
          case IO_URING -> IoUringIoHandler.newFactory();
          case AUTO, NIO -> NioIoHandler.newFactory();
        };
    return new SocketLoop(factory, name, daemon);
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
