package dev.trimaran.io.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/** File name operations on Linux and macOS, where each operation is one system call. */
final class PosixFileNames implements FileNames {

  private final Map<Path, FileChannel> directories = new HashMap<>();

  @Override
  public <T> T lookUp(Lookup<T> lookup) throws IOException {
    return lookup.run();
  }

  /**
   * Opens the directory in advance, so that it can still be synced when the process runs out of
   * file descriptors.
   */
  @Override
  public void prepare(Path directory) throws IOException {
    channel(directory);
  }

  @Override
  public void rename(Path source, Path target) throws IOException {
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void sync(Path directory) throws IOException {
    channel(directory).force(true);
  }

  private synchronized FileChannel channel(Path directory) throws IOException {
    FileChannel channel = directories.get(directory);
    if (channel == null || !channel.isOpen()) { // an interrupt closes the channel
      channel = FileChannel.open(directory, StandardOpenOption.READ);
      directories.put(directory, channel);
    }
    return channel;
  }

  @Override
  public synchronized void close() throws IOException {
    for (FileChannel directory : directories.values()) {
      directory.close();
    }
  }
}
