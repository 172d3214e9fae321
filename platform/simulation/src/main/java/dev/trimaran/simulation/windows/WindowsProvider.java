package dev.trimaran.simulation.windows;

import static dev.trimaran.simulation.windows.WindowsFileSystem.real;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The provider of a {@link WindowsFileSystem}. It rejects the operations that Windows would reject,
 * and delegates all others to the real file system.
 */
final class WindowsProvider extends FileSystemProvider {

  private final WindowsFileSystem system;
  private final Map<FileChannel, Path> channels = new LinkedHashMap<>();
  private final Set<Path> deletePending = new HashSet<>();
  private final Set<Path> denied = new HashSet<>();
  private final Map<Path, Integer> held = new HashMap<>();

  WindowsProvider(WindowsFileSystem system) {
    this.system = system;
  }

  synchronized void hold(Path file, int attempts) {
    held.put(file, attempts);
  }

  synchronized void deny(Path path) {
    denied.add(path);
  }

  synchronized List<Path> openFiles() {
    channels.keySet().removeIf(channel -> !channel.isOpen());
    return List.copyOf(channels.values());
  }

  /**
   * Checks that a path is accessible and returns the corresponding real path. Before the check,
   * this method completes the deletion of any file that was deleted while open and has since been
   * closed.
   */
  private synchronized Path checkReachable(Path path) throws IOException {
    List<Path> open = openFiles();
    for (Path file : List.copyOf(deletePending)) {
      if (!open.contains(file)) {
        deletePending.remove(file);
        Files.delete(file);
      }
    }
    Path file = real(path);
    denyIf(deletePending.contains(file) || denied.contains(file.getParent()), file);
    return file;
  }

  private static void denyIf(boolean condition, Path file) throws AccessDeniedException {
    if (condition) {
      throw new AccessDeniedException(file.toString());
    }
  }

  private void requireNotHeld(Path file) throws FileSystemException {
    if (held.getOrDefault(file, 0) > 0) {
      held.merge(file, -1, Integer::sum);
      throw new FileSystemException(file.toString(), null, "it is being used by another process");
    }
  }

  private static void requireNoAttributes(FileAttribute<?>[] attributes) {
    if (attributes.length > 0) {
      throw new UnsupportedOperationException("Windows has no " + attributes[0].name());
    }
  }

  @Override
  public synchronized FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    requireNoAttributes(attributes);
    Path file = checkReachable(path);
    denyIf(Files.isDirectory(file) || denied.contains(file), file);
    FileChannel channel = FileChannel.open(file, options);
    channels.put(channel, file);
    return channel;
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public synchronized void move(Path source, Path target, CopyOption... options)
      throws IOException {
    Path from = checkReachable(source);
    Path to = checkReachable(target);
    requireNotHeld(from);
    requireNotHeld(to);
    denyIf(openFiles().contains(to), to);
    Files.move(from, to, options);
    channels.replaceAll((key, file) -> file.equals(from) ? to : file);
  }

  @Override
  public synchronized void delete(Path path) throws IOException {
    Path file = checkReachable(path);
    requireNotHeld(file);
    if (openFiles().contains(file)) {
      deletePending.add(file);
    } else {
      Files.delete(file);
    }
  }

  @Override
  public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
    requireNoAttributes(attributes);
    Files.createDirectory(checkReachable(directory));
  }

  @Override
  public synchronized DirectoryStream<Path> newDirectoryStream(
      Path path, DirectoryStream.Filter<? super Path> filter) throws IOException {
    Path directory = checkReachable(path);
    denyIf(denied.contains(directory), directory);
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(directory, entry -> filter.accept(system.view(entry)))) {
      entries.forEach(entry -> found.add(system.view(entry)));
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return found.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public synchronized void checkAccess(Path path, AccessMode... modes) throws IOException {
    Path file = checkReachable(path);
    denyIf(modes.length > 0 && denied.contains(file), file);
    file.getFileSystem().provider().checkAccess(file, modes);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return Files.readAttributes(checkReachable(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
      throws IOException {
    return Files.readAttributes(checkReachable(path), attributes, options);
  }

  @Override
  public <V extends FileAttributeView> @Nullable V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return Files.getFileAttributeView(real(path), type, options);
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
      throws IOException {
    Files.setAttribute(checkReachable(path), attribute, value, options);
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    Files.copy(checkReachable(source), checkReachable(target), options);
  }

  @Override
  public boolean isSameFile(Path path, Path other) throws IOException {
    return Files.isSameFile(real(path), real(other));
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return Files.getFileStore(real(path));
  }

  @Override
  public String getScheme() {
    return "windows";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException("use the constructor of WindowsFileSystem");
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return system;
  }

  @Override
  public Path getPath(URI uri) {
    return system.getPath(uri.getPath());
  }
}
