package dev.trimaran.raft.node.membership.runtime;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Disk.IoQueue;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * This node's copy of the latest list: a CRC32C followed by the encoded list. A restarted node
 * needs its peers' addresses before it can learn which entries of its log are committed. The log
 * holds the same information, so a failed write is retried and a damaged file is replaced.
 */
final class ListFile {

  private static final String DIRECTORY = "member";
  private static final String PATH = DIRECTORY + "/list";
  private static final String TEMPORARY_PATH = DIRECTORY + "/list.tmp";
  private static final int MAX_BYTES = 1 << 20;

  private final Disk disk;
  private final MemberLoop loop;
  private final GroupLog logger;
  private @Nullable MemberList stored;
  private boolean writing;
  private boolean failureLogged;

  ListFile(Disk disk, MemberLoop loop, GroupLog logger) {
    this.disk = disk;
    this.loop = loop;
    this.logger = logger;
  }

  /** Returns the stored list, or null if the file is missing or damaged. This method blocks. */
  @Nullable MemberList read() throws IOException {
    if (!disk.exists(PATH)) {
      return null;
    }
    DiskFile file = disk.open(PATH, IoQueue.BULK);
    try {
      ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(file.size(), Integer.BYTES, MAX_BYTES));
      file.read(0, bytes);
      byte[] encoded = Arrays.copyOfRange(bytes.array(), Integer.BYTES, bytes.capacity());
      if (bytes.getInt(0) != crc(encoded)) {
        throw new IOException("its checksum does not match");
      }
      stored = MemberList.decode(encoded);
    } catch (IOException e) {
      logger.warn(
          "{} cannot be read: {}. The file will be recreated from the replicated member list",
          disk.describe(PATH),
          e.getMessage());
    } finally {
      file.close();
    }
    return stored;
  }

  /**
   * Starts to store the list, unless it is stored or a write is in progress. Called periodically.
   */
  void save(MemberList list) {
    if (writing || has(list)) {
      return;
    }
    writing = true;
    var _ =
        write(list.encode())
            .whenComplete((result, failure) -> {
              writing = false;
              if (failure == null) {
                stored = list;
              } else if (!failureLogged) {
                logger.warn(
                    "cannot write {}, and will keep trying: {}",
                    disk.describe(PATH),
                    failure.getMessage());
              }
              failureLogged = failure != null;
            });
  }

  boolean has(MemberList list) {
    return list.equals(stored);
  }

  private CompletableFuture<Void> write(byte[] encoded) {
    ByteBuffer bytes =
        ByteBuffer.allocate(Integer.BYTES + encoded.length)
            .putInt(crc(encoded))
            .put(encoded)
            .flip();
    DiskFile file;
    try {
      file = disk.open(TEMPORARY_PATH, IoQueue.BULK);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    return run(done -> file.truncate(0, done))
        .thenCompose(_ -> run(done -> file.write(0, bytes, done)))
        .thenCompose(_ -> run(file::sync))
        .whenComplete((result, failure) -> file.close())
        .thenCompose(_ -> run(done -> disk.rename(TEMPORARY_PATH, PATH, IoQueue.BULK, done)))
        .thenCompose(_ -> run(done -> disk.syncDirectory(DIRECTORY, IoQueue.BULK, done)));
  }

  private CompletableFuture<Void> run(Consumer<Completion> operation) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    operation.accept(failure -> {
      if (failure == null) {
        done.complete(null);
      } else {
        done.completeExceptionally(failure);
      }
    });
    return loop.resume(done);
  }

  private static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
