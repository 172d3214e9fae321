package dev.trimaran.simulation.decorator;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.Randomness;
import java.io.IOException;
import java.util.List;

/**
 * A disk on which each operation fails with a fixed probability. As on a real disk, a failed
 * operation may or may not have taken effect, and a file that has failed once keeps failing.
 */
public final class CrankyDisk implements Disk {

  private final Disk disk;
  private final Randomness random;
  private final double probability;

  /**
   * Wraps {@code disk}.
   *
   * @param probability the probability that an operation fails
   */
  public CrankyDisk(Disk disk, Randomness random, double probability) {
    this.disk = disk;
    this.random = random;
    this.probability = probability;
  }

  @Override
  public List<String> list(String directory) throws IOException {
    maybeThrow("list " + directory);
    return disk.list(directory);
  }

  @Override
  public boolean exists(String path) throws IOException {
    maybeThrow("look for " + path);
    return disk.exists(path);
  }

  @Override
  public DiskFile open(String path, IoQueue queue) throws IOException {
    maybeThrow("open " + path);
    return new CrankyFile(disk.open(path, queue), this);
  }

  @Override
  public void rename(String from, String to, IoQueue queue, Completion completion) {
    disk.rename(from, to, queue, maybeFailing("rename " + from, completion));
  }

  @Override
  public void delete(String path, IoQueue queue, Completion completion) {
    disk.delete(path, queue, maybeFailing("delete " + path, completion));
  }

  @Override
  public void syncDirectory(String directory, IoQueue queue, Completion completion) {
    disk.syncDirectory(directory, queue, maybeFailing("sync directory " + directory, completion));
  }

  @Override
  public long usableBytes() throws IOException {
    return disk.usableBytes();
  }

  boolean shouldFail() {
    return random.nextDouble() < probability;
  }

  void maybeThrow(String operation) throws IOException {
    if (shouldFail()) {
      throw new IOException("cranky: cannot " + operation);
    }
  }

  /**
   * Wraps a completion so that a success is randomly reported as a failure. Completions keep their
   * order.
   */
  Completion maybeFailing(String operation, Completion completion) {
    return shouldFail()
        ? failure ->
            completion.done(
                failure != null ? failure : new IOException("cranky: cannot " + operation))
        : completion;
  }
}
