/** An application that names only the modules that its own code uses. */
open module dev.trimaran.modular {
  requires dev.trimaran.cache.node;
  requires dev.trimaran.embedded;
  requires dev.trimaran.events.embedded;
  requires dev.trimaran.io;
  requires dev.trimaran.raft.client;
  requires dev.trimaran.raft.node;
  requires dev.trimaran.testcluster;
  requires static org.jspecify;
}
