/** Replicated state machines with typed commands and results. */
open module dev.trimaran.raft.typed {
  requires transitive dev.trimaran.raft.node;
  requires com.fasterxml.jackson.annotation;
  requires dev.trimaran.io;
  requires dev.trimaran.simulation;
  requires org.slf4j;
  requires tools.jackson.core;

  exports dev.trimaran.raft.typed;
  exports dev.trimaran.raft.typed.encoding;
}
