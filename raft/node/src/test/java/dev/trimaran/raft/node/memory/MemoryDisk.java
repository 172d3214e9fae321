package dev.trimaran.raft.node.memory;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** A disk whose files tests can truncate and modify. Every operation completes immediately. */
public final class MemoryDisk implements Disk {

  /** A file's content, like an inode: an open file keeps it even if its path is replaced. */
  private static final class Content {
    byte[] bytes;

    Content(byte[] bytes) {
      this.bytes = bytes;
    }
  }

  private final TreeMap<String, Content> files = new TreeMap<>();
  private final List<String> operations = new ArrayList<>();
  private int failAt = -1;
  private boolean syncsFail;
  private boolean writesFail;
  private boolean full;
  private Runnable hook = () -> {};
  private long bytesRead;
  private long usable = Long.MAX_VALUE;

  /** A disk with the same contents. */
  public MemoryDisk copy() {
    MemoryDisk copy = new MemoryDisk();
    files.forEach((path, content) -> copy.bytes(path, content.bytes.clone()));
    return copy;
  }

  public byte[] bytes(String path) {
    Content content = files.get(path);
    if (content == null) {
      throw new IllegalArgumentException("no file " + path);
    }
    return content.bytes;
  }

  public void bytes(String path, byte[] bytes) {
    files.put(path, new Content(bytes));
  }

  /** Bytes read so far. */
  public long bytesRead() {
    return bytesRead;
  }

  public List<String> paths() {
    return List.copyOf(files.keySet());
  }

  /** The operations performed, in order. */
  public List<String> operations() {
    return operations;
  }

  /**
   * Simulates a power failure: the operation with this number and all later ones have no effect.
   */
  public void dieAt(int operation) {
    failAt = operation;
  }

  public void syncsFail() {
    syncsFail = true;
  }

  public void writesFail() {
    writesFail = true;
  }

  /** Sets whether writes fail for lack of space, even though free space is reported. */
  public void full(boolean full) {
    this.full = full;
  }

  /** Sets an action to run before each operation. */
  public void beforeEach(Runnable action) {
    hook = action;
  }

  public void usable(long bytes) {
    usable = bytes;
  }

  @Override
  public List<String> list(String directory) {
    return files.keySet().stream()
        .filter(path -> path.startsWith(directory + "/"))
        .map(path -> path.substring(directory.length() + 1))
        .toList();
  }

  @Override
  public boolean exists(String path) {
    return files.containsKey(path);
  }

  @Override
  public DiskFile open(String path, IoQueue queue) {
    return new Open(path, files.computeIfAbsent(path, absent -> new Content(new byte[0])));
  }

  @Override
  public void rename(String from, String to, IoQueue queue, Completion completion) {
    done(
        "rename " + from + " " + to,
        completion,
        () -> {
          Content content = files.remove(from);
          if (content == null) {
            throw new FileNotFoundException(from);
          }
          files.put(to, content);
        });
  }

  @Override
  public void delete(String path, IoQueue queue, Completion completion) {
    done("delete " + path, completion, () -> files.remove(path));
  }

  @Override
  public void syncDirectory(String directory, IoQueue queue, Completion completion) {
    done("sync directory " + directory, completion, () -> {});
  }

  @Override
  public long usableBytes() {
    return usable;
  }

  private interface Action {
    void run() throws IOException;
  }

  private void done(String name, Completion completion, Action action) {
    if (failAt >= 0 && operations.size() >= failAt) {
      return;
    }
    hook.run();
    operations.add(name);
    IOException failure = null;
    try {
      action.run();
    } catch (IOException e) {
      failure = e;
    }
    completion.done(failure);
  }

  private final class Open implements DiskFile {

    private final String path;
    private final Content content;

    /** As on a real disk, further operations are rejected after a failure. */
    private boolean broken;

    Open(String path, Content content) {
      this.path = path;
      this.content = content;
    }

    @Override
    public String path() {
      return path;
    }

    @Override
    public long size() {
      return content.bytes.length;
    }

    @Override
    public int read(long position, ByteBuffer into) {
      if (position >= content.bytes.length) {
        return 0;
      }
      int length = (int) Math.min(into.remaining(), content.bytes.length - position);
      into.put(content.bytes, (int) position, length);
      bytesRead += length;
      return length;
    }

    @Override
    public void write(long position, ByteBuffer data, Completion completion) {
      done(
          "write " + path + " " + position + " " + data.remaining(),
          completion,
          () -> {
            if (writesFail) {
              throw new IOException("Input/output error");
            }
            broken |= full;
            if (broken) {
              throw new DiskFullException(path);
            }
            int end = (int) position + data.remaining();
            if (end > content.bytes.length) {
              content.bytes = Arrays.copyOf(content.bytes, end);
            }
            data.duplicate().get(content.bytes, (int) position, data.remaining());
          });
    }

    @Override
    public void sync(Completion completion) {
      done(
          "sync " + path,
          completion,
          () -> {
            if (syncsFail) {
              throw new IOException("Input/output error");
            }
          });
    }

    @Override
    public void truncate(long size, Completion completion) {
      done(
          "truncate " + path,
          completion,
          () -> content.bytes = Arrays.copyOf(content.bytes, (int) size));
    }

    @Override
    public void close() {}
  }
}
