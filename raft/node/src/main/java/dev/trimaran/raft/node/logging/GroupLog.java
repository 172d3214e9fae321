package dev.trimaran.raft.node.logging;

import dev.trimaran.raft.node.model.StorageIdentity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logger for one member of a Raft group. A process may run several nodes and several groups, so
 * each message starts with the node ID and the group ID: {@code node 6d73, group 2: ...}. Messages
 * use SLF4J placeholders.
 */
public record GroupLog(StorageIdentity member) {

  private static final Logger LOG = LoggerFactory.getLogger("dev.trimaran.raft.node.RaftNode");

  public void info(String format, @Nullable Object... arguments) {
    LOG.info(prefixed(format), arguments);
  }

  public void warn(String format, @Nullable Object... arguments) {
    LOG.warn(prefixed(format), arguments);
  }

  public void error(String format, @Nullable Object... arguments) {
    LOG.error(prefixed(format), arguments);
  }

  private String prefixed(String format) {
    return "node " + member.node() + ", group " + member.group() + ": " + format;
  }
}
