/** Java stubs for KurrentDB's protocol and Trimaran's event log API. */
open module dev.trimaran.events.client {
  requires transitive com.google.common;
  requires transitive com.google.protobuf;
  requires transitive dev.trimaran.base;
  requires transitive io.grpc;
  requires transitive io.grpc.stub;
  requires io.grpc.netty;
  requires io.grpc.protobuf;

  // gRPC and Guava are automatic modules, which cannot declare that they need these.
  requires com.google.common.util.concurrent.internal;
  requires com.google.gson;
  requires io.grpc.internal;
  requires io.netty.codec.http2;
  requires io.netty.handler.proxy;
  requires java.naming;

  exports dev.trimaran.events.client.archive;
  exports dev.trimaran.events.client.backup;
  exports dev.trimaran.events.client.errors;
  exports dev.trimaran.events.client.failover;
  exports dev.trimaran.events.client.features;
  exports dev.trimaran.events.client.gossip;
  exports dev.trimaran.events.client.log;
  exports dev.trimaran.events.client.monitoring;
  exports dev.trimaran.events.client.operations;
  exports dev.trimaran.events.client.persistent;
  exports dev.trimaran.events.client.projections;
  exports dev.trimaran.events.client.recorderrors;
  exports dev.trimaran.events.client.records;
  exports dev.trimaran.events.client.rpc;
  exports dev.trimaran.events.client.shared;
  exports dev.trimaran.events.client.streams;
  exports dev.trimaran.events.client.subjects;
  exports dev.trimaran.events.client.users;
}
