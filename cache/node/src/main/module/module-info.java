/** An embeddable cache that can also serve Redis clients. */
open module dev.trimaran.cache.node {
  requires transitive dev.trimaran.base;
  requires transitive dev.trimaran.cache.core;
  requires dev.trimaran.cache.cluster;
  requires dev.trimaran.io;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.transport;
  requires io.netty.transport.classes.epoll;
  requires io.netty.transport.classes.io_uring;
  requires jdk.management;
  requires jdk.net;
  requires org.slf4j;

  exports dev.trimaran.cache.node;
  exports dev.trimaran.cache.node.bus;
  exports dev.trimaran.cache.node.cluster;
  exports dev.trimaran.cache.node.execution;
  exports dev.trimaran.cache.node.listener;
  exports dev.trimaran.cache.node.lua;
  exports dev.trimaran.cache.node.model;
  exports dev.trimaran.cache.node.persistence;
  exports dev.trimaran.cache.node.shell;
}
