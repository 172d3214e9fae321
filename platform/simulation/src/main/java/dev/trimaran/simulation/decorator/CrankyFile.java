package dev.trimaran.simulation.decorator;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file of a {@link CrankyDisk}. */
final class CrankyFile implements DiskFile {

  private final DiskFile file;
  private final CrankyDisk disk;
  private volatile boolean failed;

  CrankyFile(DiskFile file, CrankyDisk disk) {
    this.file = file;
    this.disk = disk;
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
    disk.maybeThrow("read " + path());
    return file.read(position, into);
  }

  @Override
  public void write(long position, ByteBuffer data, Completion completion) {
    file.write(position, data, maybeFailing("write", completion));
  }

  @Override
  public void sync(Completion completion) {
    file.sync(maybeFailing("sync", completion));
  }

  @Override
  public void truncate(long size, Completion completion) {
    file.truncate(size, maybeFailing("truncate", completion));
  }

  @Override
  public void close() {
    file.close();
  }

  private Completion maybeFailing(String operation, Completion completion) {
    failed |= disk.shouldFail();
    return failed
        ? failure ->
            completion.done(
                failure != null
                    ? failure
                    : new IOException("cranky: cannot " + operation + " " + path()))
        : completion;
  }
}
