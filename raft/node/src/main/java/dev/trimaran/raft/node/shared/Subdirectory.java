package dev.trimaran.raft.node.shared;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;

/** Presents a directory of a disk as a separate disk. */
public final class Subdirectory implements Disk {

  private final Disk disk;
  private final String prefix;

  /**
   * Creates a view of one directory.
   *
   * @param directory a path relative to {@code disk}, without a trailing slash
   */
  public Subdirectory(Disk disk, String directory) {
    Checks.argument(!directory.isEmpty(), "the directory name must not be empty");
    this.disk = disk;
    this.prefix = directory + "/";
  }

  /** Returns the directory of a group's files. Group 1 uses the data directory itself. */
  public static Disk forGroup(Disk dataDirectory, long group) {
    return group == 1 ? dataDirectory : new Subdirectory(dataDirectory, ofGroup(group));
  }

  /** Returns the directory name for any group other than group 1. */
  public static String ofGroup(long group) {
    return String.format(Locale.ROOT, "group-%016x", group);
  }

  /** Returns the disk that contains this directory. */
  public Disk parent() {
    return disk;
  }

  @Override
  public String place() {
    return disk.place() + "/" + prefix.substring(0, prefix.length() - 1);
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return disk.list(prefix + directory);
  }

  @Override
  public boolean exists(String path) throws IOException {
    return disk.exists(prefix + path);
  }

  @Override
  public DiskFile open(String path, IoQueue queue) throws IOException {
    return new SubdirectoryFile(path, disk.open(prefix + path, queue));
  }

  @Override
  public void rename(String from, String to, IoQueue queue, Completion completion) {
    disk.rename(prefix + from, prefix + to, queue, completion);
  }

  @Override
  public void delete(String path, IoQueue queue, Completion completion) {
    disk.delete(prefix + path, queue, completion);
  }

  @Override
  public void syncDirectory(String directory, IoQueue queue, Completion completion) {
    disk.syncDirectory(prefix + directory, queue, completion);
  }

  @Override
  public long usableBytes() throws IOException {
    return disk.usableBytes();
  }

  /**
   * A file whose {@code path} is relative to the subdirectory rather than to the underlying disk.
   */
  private record SubdirectoryFile(String path, DiskFile file) implements DiskFile {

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
      file.write(position, data, completion);
    }

    @Override
    public void writeZeros(long position, int length, Completion completion) {
      file.writeZeros(position, length, completion);
    }

    @Override
    public void writeAgain(long position, long length, Completion completion) {
      file.writeAgain(position, length, completion);
    }

    @Override
    public void sync(Completion completion) {
      file.sync(completion);
    }

    @Override
    public void truncate(long size, Completion completion) {
      file.truncate(size, completion);
    }

    @Override
    public void close() {
      file.close();
    }
  }

  @Override
  public void beforeBlocking() {
    disk.beforeBlocking();
  }
}
