/** An event store that runs inside an application's process. */
open module dev.trimaran.events.embedded {
  requires transitive dev.trimaran.events.toolkit.remote;
  requires dev.trimaran.events.core;
  requires dev.trimaran.events.node;
  requires dev.trimaran.io;
  requires dev.trimaran.raft.node;
  requires io.grpc.inprocess;

  exports dev.trimaran.events.embedded;
}
