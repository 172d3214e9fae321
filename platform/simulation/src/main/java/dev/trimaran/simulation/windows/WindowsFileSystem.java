package dev.trimaran.simulation.windows;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper around the real file system that emulates Windows. It rejects the following operations,
 * as the JDK does on Windows:
 *
 * <ul>
 *   <li>opening a directory or setting POSIX permissions;
 *   <li>replacing an open file by renaming another file to its name;
 *   <li>reusing the name of a deleted file that is still open. (Recent versions of Windows allow
 *       this on NTFS, but this class applies the stricter rule.)
 * </ul>
 *
 * <p>For example:
 *
 * <pre>{@code
 * var windows = new WindowsFileSystem();
 * var disk = FileDisk.open(windows.view(temporaryDirectory), "node");
 * }</pre>
 *
 * <p>Paths keep the syntax of the real platform. Power failures are not simulated.
 */
public final class WindowsFileSystem extends FileSystem {

  private final FileSystem real = FileSystems.getDefault();
  private final WindowsProvider provider = new WindowsProvider(this);

  /** Returns the path in this file system that corresponds to a real file or directory. */
  public Path view(Path path) {
    Class<?>[] types = {Path.class};
    return (Path) Proxy.newProxyInstance(getClass().getClassLoader(), types, new View(this, path));
  }

  /**
   * Makes the next {@code attempts} renames or deletions of a file fail, as if a virus scanner had
   * it open.
   */
  public void hold(Path file, int attempts) {
    provider.hold(real(file), attempts);
  }

  /** Denies access to a file, or to the content of a directory, as if another user owned it. */
  public void deny(Path path) {
    provider.deny(real(path));
  }

  /** Returns the real paths of the files that are currently open. */
  public List<Path> openFiles() {
    return provider.openFiles();
  }

  static Path real(Path path) {
    return Proxy.isProxyClass(path.getClass())
        ? ((View) Proxy.getInvocationHandler(path)).path()
        : path;
  }

  /** Delegates calls to the real {@link Path} and wraps the paths that it returns. */
  private record View(WindowsFileSystem system, Path path) implements InvocationHandler {

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      if (method.getName().equals("getFileSystem")) {
        return system;
      }
      Object[] unwrapped = arguments == null ? new Object[0] : arguments.clone();
      for (int i = 0; i < unwrapped.length; i++) {
        unwrapped[i] = unwrapped[i] instanceof Path other ? real(other) : unwrapped[i];
      }
      try {
        Object result = method.invoke(path, unwrapped);
        return result instanceof Path returned ? system.view(returned) : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return Set.of("basic", "owner");
  }

  @Override
  public Path getPath(String first, String... more) {
    return view(real.getPath(first, more));
  }

  @Override
  public PathMatcher getPathMatcher(String syntaxAndPattern) {
    PathMatcher matcher = real.getPathMatcher(syntaxAndPattern);
    return path -> matcher.matches(real(path));
  }

  @Override
  public String getSeparator() {
    return real.getSeparator();
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return List.of(getPath(getSeparator()));
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return real.getFileStores();
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    return real.getUserPrincipalLookupService();
  }

  @Override
  public WatchService newWatchService() throws IOException {
    throw new UnsupportedOperationException("directories cannot be watched");
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public void close() {}
}
