/** Java stubs and a small client for the etcd v3 protocol. */
open module dev.trimaran.raft.client {
  requires transitive com.google.common;
  requires transitive com.google.protobuf;
  requires transitive dev.trimaran.base;
  requires transitive io.grpc;
  requires transitive io.grpc.stub;
  requires io.grpc.netty;
  requires io.grpc.protobuf;
  requires io.netty.handler;

  // gRPC and Guava are automatic modules, which cannot declare that they need these.
  requires com.google.common.util.concurrent.internal;
  requires com.google.gson;
  requires io.grpc.internal;
  requires io.netty.codec.http2;
  requires io.netty.handler.proxy;
  requires java.naming;

  exports dev.trimaran.raft.client;
  exports dev.trimaran.raft.client.auth;
  exports dev.trimaran.raft.client.election;
  exports dev.trimaran.raft.client.etcd;
  exports dev.trimaran.raft.client.frame;
  exports dev.trimaran.raft.client.lock;
  exports dev.trimaran.raft.client.members;
  exports dev.trimaran.raft.client.mvcc;
}
