/** Connections to a Trimaran cluster: addresses, TLS, credentials, failover and failures. */
open module dev.trimaran.client {
  requires transitive dev.trimaran.events.toolkit.remote;
  requires transitive dev.trimaran.raft.client;
  requires transitive redis.clients.jedis;
  requires com.github.benmanes.caffeine;
  requires com.google.protobuf.util;
  requires io.grpc.netty;
  requires tools.jackson.databind;

  // Jedis is an automatic module, which cannot declare that it needs these.
  requires org.apache.commons.pool2;
  requires org.slf4j;

  exports dev.trimaran.client;
  exports dev.trimaran.client.api;
  exports dev.trimaran.client.cache;
  exports dev.trimaran.client.codec;
  exports dev.trimaran.client.config;
  exports dev.trimaran.client.discovery;
  exports dev.trimaran.client.events;
  exports dev.trimaran.client.failure;
  exports dev.trimaran.client.job;
  exports dev.trimaran.client.kv;
  exports dev.trimaran.client.local;
  exports dev.trimaran.client.lock;
  exports dev.trimaran.client.map;
  exports dev.trimaran.client.member;
  exports dev.trimaran.client.retry;
  exports dev.trimaran.client.session;
  exports dev.trimaran.client.text;
  exports dev.trimaran.client.transport;
}
