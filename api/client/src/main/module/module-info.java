/** The Java API: locks, elections, jobs, maps, counters and the distributed cache. */
open module dev.trimaran.client {
  requires transitive dev.trimaran.events.toolkit.remote;
  requires transitive dev.trimaran.raft.client;
  requires com.github.benmanes.caffeine;
  requires dev.trimaran.json;
  requires io.grpc.netty;
  requires org.slf4j;
  requires tools.jackson.databind;

  exports dev.trimaran.client;
  exports dev.trimaran.client.api;
  exports dev.trimaran.client.failure;
  exports dev.trimaran.client.config to
      dev.trimaran.operations,
      dev.trimaran.embedded;
  exports dev.trimaran.client.cache to
      dev.trimaran.operations,
      dev.trimaran.spring;
  exports dev.trimaran.client.codec to
      dev.trimaran.spring;
  exports dev.trimaran.client.kv to
      dev.trimaran.operations;
  exports dev.trimaran.client.local to
      dev.trimaran.operations;
  exports dev.trimaran.client.retry to
      dev.trimaran.operations;
  exports dev.trimaran.client.transport to
      dev.trimaran.operations;
}
