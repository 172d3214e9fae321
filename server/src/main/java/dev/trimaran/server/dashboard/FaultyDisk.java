package dev.trimaran.server.dashboard;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Disk} decorator that acts as a full or failing disk while such a fault is injected.
 * Reads always succeed.
 */
final class FaultyDisk implements Disk {

  enum Fault {
    NONE,
    /** No file can grow. Overwriting, truncating, renaming and deleting still work. */
    FULL,
    /** Every write and every sync fails with an I/O error. */
    FAILING
  }

  private final Disk disk;
  private final Supplier<Fault> fault;

  FaultyDisk(Disk disk, Supplier<Fault> fault) {
    this.disk = disk;
    this.fault = fault;
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public boolean exists(String path) throws IOException {
    return disk.exists(path);
  }

  @Override
  public DiskFile open(String path, IoQueue queue) throws IOException {
    return new FaultyFile(disk.open(path, queue));
  }

  @Override
  public void rename(String from, String to, IoQueue queue, Completion completion) {
    disk.rename(from, to, queue, completion);
  }

  @Override
  public void delete(String path, IoQueue queue, Completion completion) {
    disk.delete(path, queue, completion);
  }

  @Override
  public void syncDirectory(String directory, IoQueue queue, Completion completion) {
    boolean fails = fault.get() == Fault.FAILING;
    disk.syncDirectory(
        directory, queue, fails ? failure -> completion.done(ioError(directory)) : completion);
  }

  @Override
  public void beforeBlocking() {
    disk.beforeBlocking();
  }

  @Override
  public String place() {
    return disk.place();
  }

  @Override
  public long usableBytes() throws IOException {
    return fault.get() == Fault.FULL ? 0 : disk.usableBytes();
  }

  private IOException ioError(String path) {
    return new IOException("Input/output error (an injected fault): " + describe(path));
  }

  private final class FaultyFile implements DiskFile {

    private final DiskFile file;

    /** The size that the file has once all submitted operations have completed. */
    private long submittedSize;

    /** The first injected failure. Like a real file, this file then fails until it is reopened. */
    private @Nullable IOException failure;

    FaultyFile(DiskFile file) throws IOException {
      this.file = file;
      this.submittedSize = file.size();
    }

    @Override
    public String path() {
      return file.path();
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
      return file.read(position, into);
    }

    @Override
    public boolean isCached(long position, int length) {
      return file.isCached(position, length);
    }

    @Override
    public void write(long position, ByteBuffer data, Completion completion) {
      if (admit(position + data.remaining(), completion)) {
        file.write(position, data, completion);
      }
    }

    @Override
    public void writeZeros(long position, int length, Completion completion) {
      if (admit(position + length, completion)) {
        file.writeZeros(position, length, completion);
      }
    }

    @Override
    public void writeAgain(long position, long length, Completion completion) {
      if (admit(0, completion)) {
        file.writeAgain(position, length, completion);
      }
    }

    @Override
    public void sync(Completion completion) {
      if (admit(0, completion)) {
        file.sync(completion);
      }
    }

    @Override
    public void truncate(long size, Completion completion) {
      if (admit(size, completion)) {
        synchronized (this) {
          submittedSize = size;
        }
        file.truncate(size, completion);
      }
    }

    @Override
    public void close() {
      file.close();
    }

    /** Returns whether an operation that needs a file of this size may run, and fails it if not. */
    private boolean admit(long size, Completion completion) {
      IOException injected = grow(size);
      if (injected != null) {
        // The failure passes through the queue, because operations complete in submission order.
        file.writeZeros(0, 0, failure -> completion.done(injected));
      }
      return injected == null;
    }

    private synchronized @Nullable IOException grow(long size) {
      if (failure == null) {
        failure =
            switch (fault.get()) {
              case NONE -> null;
              case FULL -> size > submittedSize ? new DiskFullException(path()) : null;
              case FAILING -> ioError(path());
            };
        submittedSize = Math.max(submittedSize, size);
      }
      return failure;
    }
  }
}
