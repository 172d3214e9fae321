package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The simulated {@link Disk} of one {@link Incarnation}, which is one process of a node from its
 * start until it crashes.
 */
final class SimulatedDisk implements Disk {

  private final Incarnation incarnation;
  private final DiskImage image;
  private final DiskQueue[] queues = new DiskQueue[IoQueue.values().length];

  SimulatedDisk(Incarnation incarnation, SimulationContext context) {
    this.incarnation = incarnation;
    this.image = incarnation.node.image;
    for (int queue = 0; queue < queues.length; queue++) {
      queues[queue] = new DiskQueue(incarnation, context);
    }
  }

  @Override
  public List<String> list(String directory) {
    beginOperation();
    return image.list(directory);
  }

  @Override
  public boolean exists(String path) {
    beginOperation();
    return image.find(checkPath(path)) != null;
  }

  @Override
  public DiskFile open(String path, IoQueue queue) {
    beginOperation();
    FileImage file = image.find(checkPath(path));
    if (file != null && file.writeError instanceof DiskFullException) {
      file.writeError = null;
    }
    return new OpenFile(path, file == null ? image.create(path) : file, queue(queue));
  }

  @Override
  public void rename(String from, String to, IoQueue queue, Completion completion) {
    checkPath(from);
    checkPath(to);
    queue(queue)
        .submit(
            Trace.Kind.RENAME,
            () -> {
              FileImage file = image.find(from);
              if (file == null) {
                throw new FileNotFoundException("no such file: " + from);
              }
              image.rename(from, to, file);
              return from.hashCode() * 31L + to.hashCode();
            },
            completion);
  }

  @Override
  public void delete(String path, IoQueue queue, Completion completion) {
    checkPath(path);
    queue(queue)
        .submit(
            Trace.Kind.DELETE,
            () -> {
              image.delete(path);
              return path.hashCode();
            },
            completion);
  }

  @Override
  public void syncDirectory(String directory, IoQueue queue, Completion completion) {
    queue(queue)
        .submit(
            Trace.Kind.SYNC_DIRECTORY,
            () -> {
              if (image.shouldFailSync(directory)) {
                throw new IOException("injected failure to sync directory " + directory);
              }
              image.syncDirectory(directory);
              return directory.hashCode();
            },
            completion);
  }

  @Override
  public void beforeBlocking() {
    requireAlive();
    for (DiskQueue queue : queues) {
      queue.drain();
    }
  }

  @Override
  public long usableBytes() {
    requireAlive();
    return image.usableBytes();
  }

  /** Simulates a crash. Some of the pending writes still reach the files. */
  void terminate() {
    for (DiskQueue queue : queues) {
      queue.crash(image);
    }
  }

  private DiskQueue queue(IoQueue queue) {
    return queues[queue.ordinal()];
  }

  private void beginOperation() {
    requireAlive();
    image.operations++;
  }

  private void requireAlive() {
    Checks.argument(incarnation.isAlive(), "a crashed node cannot use its disk");
  }

  private static String checkPath(String path) {
    Checks.argument(
        !path.isEmpty() && !path.startsWith("/") && !("/" + path + "/").contains("/../"),
        "a path must be relative and stay inside its disk");
    return path;
  }

  private final class OpenFile implements DiskFile {

    private final String path;
    private final FileImage file;
    private final DiskQueue queue;
    private boolean closed;

    OpenFile(String path, FileImage file, DiskQueue queue) {
      this.path = path;
      this.file = file;
      this.queue = queue;
    }

    @Override
    public String path() {
      return path;
    }

    @Override
    public long size() {
      beginOperation();
      return file.size();
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
      beginOperation();
      if (closed) {
        throw new IOException("file is closed: " + path);
      }
      return file.read(position, into);
    }

    @Override
    public void write(long position, ByteBuffer data, Completion completion) {
      submit(
          Trace.Kind.WRITE,
          () -> {
            double probability = image.settings.writeFailure();
            if (probability > 0 && image.random().nextDouble() < probability) {
              throw markBroken(new IOException("injected write failure of " + path));
            }
            long growth = position + data.remaining() - file.size();
            if (growth > 0 && growth > image.usableBytes()) {
              throw markBroken(new DiskFullException(path));
            }
            long hash = Trace.hash(data) ^ position;
            file.write(position, data.duplicate());
            return hash;
          },
          completion);
    }

    @Override
    public void sync(Completion completion) {
      submit(
          Trace.Kind.SYNC,
          () -> {
            if (image.shouldFailSync(path)) {
              file.markSyncFailed();
              throw markBroken(new IOException("injected failure to sync " + path));
            }
            file.sync();
            return path.hashCode();
          },
          completion);
    }

    @Override
    public void truncate(long size, Completion completion) {
      submit(
          Trace.Kind.TRUNCATE,
          () -> {
            file.truncate(size);
            return size;
          },
          completion);
    }

    @Override
    public void close() {
      closed = true;
    }

    private IOException markBroken(IOException failure) {
      file.writeError = failure;
      return failure;
    }

    private void submit(Trace.Kind kind, DiskQueue.Operation operation, Completion completion) {
      boolean wasClosed = closed;
      queue.submit(
          kind,
          () -> {
            if (wasClosed) {
              throw new IOException("closed: " + path);
            }
            if (file.writeError != null) {
              throw file.writeError;
            }
            return operation.run();
          },
          completion);
    }
  }
}
