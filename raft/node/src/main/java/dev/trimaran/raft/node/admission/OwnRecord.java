package dev.trimaran.raft.node.admission;

import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;

/**
 * The latest content of this node's member file. Updates become durable in order, and each one
 * builds on the previous update, even if that update is still being written.
 */
final class OwnRecord {

  private final MemberFile file;
  private MemberRecord latest;

  OwnRecord(MemberFile file, MemberRecord initial) {
    this.file = file;
    this.latest = initial;
  }

  /** Returns the latest content, which may not be durable yet. */
  MemberRecord latest() {
    return latest;
  }

  void save(MemberRecord content, Runnable onDurable) {
    latest = content;
    file.save(content, onDurable);
  }

  /** Writes the file again although its content is unchanged. */
  void rewrite() {
    file.rewrite(latest);
  }

  /** Retries a write that is waiting for disk space. */
  void checkSpace() {
    file.checkSpace();
  }
}
