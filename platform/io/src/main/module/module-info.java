/** File, TCP, clock and thread implementations for Trimaran's libraries. */
open module dev.trimaran.io {
  requires transitive dev.trimaran.base;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.resolver;
  requires io.netty.transport;
  requires io.netty.transport.classes.epoll;
  requires org.slf4j;

  exports dev.trimaran.io;
  exports dev.trimaran.io.disk;
  exports dev.trimaran.io.loop;
  exports dev.trimaran.io.loopback;
  exports dev.trimaran.io.net;
  exports dev.trimaran.io.tls;
}
