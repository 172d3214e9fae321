package dev.trimaran.io.net;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.io.loop.EventLoopThreads;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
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

  @SuppressWarnings("deprecation") // Applications may have Netty 4.1, which has only these groups.
  private static Transport start(EventLoopThreads threads) {
    return !Hosting.isGuest() && Epoll.isAvailable()
        ? new Transport(
            new EpollEventLoopGroup(1, threads),
            EpollServerSocketChannel.class,
            EpollSocketChannel.class)
        : new Transport(
            new NioEventLoopGroup(1, threads),
            NioServerSocketChannel.class,
            NioSocketChannel.class);
  }
}
