package dev.trimaran.raft.node.disk;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs disk operations to completion, for the steps that precede the node's start. */
public record BlockingDisk(Disk disk) {

  /** Starts an operation and waits for it. */
  public void await(Consumer<Completion> operation) throws IOException {
    CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
    operation.accept(outcome::complete);
    disk.beforeBlocking();
    IOException failure = outcome.join();
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Renames a file durably. The old name is synced before the rename, because its creation may not
   * be durable yet. Afterwards the new name is synced first, so that a crash cannot lose the file.
   */
  public void rename(String from, String to) throws IOException {
    syncDirectoryOf(from);
    await(done -> disk.rename(from, to, Disk.IoQueue.BULK, done));
    syncDirectoryOf(to);
    syncDirectoryOf(from);
  }

  public void syncDirectoryOf(String path) throws IOException {
    String directory = path.substring(0, path.lastIndexOf('/'));
    await(done -> disk.syncDirectory(directory, Disk.IoQueue.BULK, done));
  }

  /**
   * Replaces the member file durably. Unlike a running node, this method does not wait for space.
   */
  public void save(StorageIdentity identity, MemberRecord content) throws IOException {
    Queue<Runnable> continuations = new ConcurrentLinkedQueue<>();
    CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
    new MemberFile(disk, identity, null, continuations::add, outcome::complete)
        .save(content, () -> outcome.complete(null));
    while (!outcome.isDone()) {
      // The queue completes operations in order, so this wait covers the member file's operations.
      await(done -> disk.syncDirectory("", Disk.IoQueue.BULK, done));
      if (continuations.isEmpty()) {
        throw new DiskFullException(disk.describe("member")); // the write has been postponed
      }
      for (int due = continuations.size(); due > 0; due--) {
        continuations.remove().run();
      }
    }
    IOException failure = outcome.join();
    if (failure != null) {
      throw failure;
    }
  }
}
