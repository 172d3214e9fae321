package dev.trimaran.io.net;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.io.loop.EventLoopThreads;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/**
 * The Netty transport: epoll if available, otherwise NIO. All peers of a node share one event loop.
 */
record Transport(
    EventLoopGroup group, Class<? extends ServerChannel> server, Class<? extends Channel> client) {

  static Transport start(String name) {
    var threads = new EventLoopThreads(name);
    Transport transport = start(threads);
    threads.setGroup(transport.group());
    return transport;
  }

  private static Transport start(EventLoopThreads threads) {
    return !Hosting.isGuest() && Epoll.isAvailable()
        ? new Transport(
            new MultiThreadIoEventLoopGroup(1, threads, EpollIoHandler.newFactory()),
            EpollServerSocketChannel.class,
            EpollSocketChannel.class)
        : new Transport(
            new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory()),
            NioServerSocketChannel.class,
            NioSocketChannel.class);
  }
}
