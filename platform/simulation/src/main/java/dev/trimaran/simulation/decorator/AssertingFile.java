package dev.trimaran.simulation.decorator;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file of an {@link AssertingDisk}. */
final class AssertingFile implements DiskFile {

  private final DiskFile file;
  private final AssertingDisk disk;
  private volatile boolean closed;

  AssertingFile(DiskFile file, AssertingDisk disk) {
    this.file = file;
    this.disk = disk;
  }

  @Override
  public String path() {
    return file.path();
  }

  @Override
  public long size() throws IOException {
    checkOpen();
    return file.size();
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    checkOpen();
    Checks.that(position >= 0, "a position must not be negative");
    return file.read(position, into);
  }

  @Override
  public void write(long position, ByteBuffer data, Completion completion) {
    checkOpen();
    ByteBuffer original = ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip();
    ByteBuffer view = data.duplicate();
    disk.markUnsynced(path());
    Completion checked =
        failure -> {
          Checks.that(original.equals(view), "a buffer must not change while it is written");
          completion.done(failure);
        };
    file.write(position, data, AssertingDisk.once(checked));
  }

  @Override
  public void sync(Completion completion) {
    checkOpen();
    disk.markSynced(path());
    file.sync(AssertingDisk.once(completion));
  }

  @Override
  public void truncate(long size, Completion completion) {
    checkOpen();
    Checks.that(size >= 0, "a size must not be negative");
    disk.markUnsynced(path());
    file.truncate(size, AssertingDisk.once(completion));
  }

  @Override
  public void close() {
    closed = true;
    file.close();
  }

  private void checkOpen() {
    Checks.that(!closed, "a closed file must not be used");
  }
}
