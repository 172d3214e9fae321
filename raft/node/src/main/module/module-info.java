/** A Raft library for replicated state machines: log, snapshots, sessions, linearizable reads. */
open module dev.trimaran.raft.node {
  requires transitive dev.trimaran.base;
  requires transitive dev.trimaran.raft.core;
  requires org.slf4j;

  exports dev.trimaran.raft.node;
  exports dev.trimaran.raft.node.admission;
  exports dev.trimaran.raft.node.apply;
  exports dev.trimaran.raft.node.disk;
  exports dev.trimaran.raft.node.driver;
  exports dev.trimaran.raft.node.healing;
  exports dev.trimaran.raft.node.kept;
  exports dev.trimaran.raft.node.logging;
  exports dev.trimaran.raft.node.storageid;
  exports dev.trimaran.raft.node.membership.rules;
  exports dev.trimaran.raft.node.membership.runtime;
  exports dev.trimaran.raft.node.model;
  exports dev.trimaran.raft.node.recovery;
  exports dev.trimaran.raft.node.requests;
  exports dev.trimaran.raft.node.settings;
  exports dev.trimaran.raft.node.shared;
  exports dev.trimaran.raft.node.snapshot;
  exports dev.trimaran.raft.node.startup;
  exports dev.trimaran.raft.node.trace;
  exports dev.trimaran.raft.node.wal;
  exports dev.trimaran.raft.node.wire;
}
