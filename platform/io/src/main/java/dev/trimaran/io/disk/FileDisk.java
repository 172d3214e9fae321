package dev.trimaran.io.disk;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.Platform;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.io.loop.ReadPool;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A {@link Disk} backed by a directory that is locked against other nodes and readable only by its
 * owner.
 */
public final class FileDisk implements Disk, Closeable {

  private static final Set<StandardOpenOption> READ_AND_WRITE =
      Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);

  private final Path root;
  private final DirectoryLock directoryLock;
  private final FileNames names;
  private final Set<OpenFile> openFiles = ConcurrentHashMap.newKeySet();
  private final IoQueueThread[] queues = new IoQueueThread[Disk.IoQueue.values().length];

  private FileDisk(Path root, DirectoryLock directoryLock, FileNames names, String owner) {
    this.root = root;
    this.directoryLock = directoryLock;
    this.names = names;
    for (Disk.IoQueue queue : Disk.IoQueue.values()) {
      String name = queue == Disk.IoQueue.LOG ? "log" : "bulk";
      queues[queue.ordinal()] = new IoQueueThread(owner + "-disk-" + name);
    }
  }

  /**
   * Opens a directory, creating it if necessary.
   *
   * @param owner the name prefix for the disk's threads
   * @throws IOException if the directory is in use or cannot be created or written
   */
  public static FileDisk open(Path directory, String owner) throws IOException {
    Path root = directory.toAbsolutePath().normalize();
    FileDisk disk;
    try {
      createDirectories(root);
      disk = openLocked(root, owner);
    } catch (IOException e) {
      throw AccessErrors.explain(e, root);
    }
    for (IoQueueThread queue : disk.queues) {
      queue.start();
    }
    return disk;
  }

  private static FileDisk openLocked(Path root, String owner) throws IOException {
    DirectoryLock lock = DirectoryLock.acquire(root);
    try {
      FileNames names =
          Platform.hasWindowsRules(root) ? WindowsFileNames.recover(root) : new PosixFileNames();
      return new FileDisk(root, lock, names, owner);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Sets whether operations on the write-ahead log may run directly on the event loop that submits
   * them. They run there only while syncs are fast. This avoids a handoff to the I/O thread, but
   * blocks the event loop during each sync. Enable it only if the event loop has no other urgent
   * work, such as sending heartbeats.
   */
  public void runLogInline(boolean inlineAllowed) {
    queue(Disk.IoQueue.LOG).allowInline(inlineAllowed);
  }

  @Override
  public String place() {
    return root.toString();
  }

  @Override
  public List<String> list(String directory) throws IOException {
    Path path = directory.isEmpty() ? root : resolve(directory);
    return lookUp(() -> filesIn(path));
  }

  private static List<String> filesIn(Path directory) throws IOException {
    List<String> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (!name.equals(DirectoryLock.NAME) && isFile(entry)) {
          found.add(name);
        }
      }
    } catch (NoSuchFileException | NotDirectoryException e) {
      return List.of();
    } catch (DirectoryIteratorException e) {
      throw new IOException("cannot list " + directory, e);
    }
    return found.stream().sorted().toList();
  }

  /**
   * Returns whether the path is a regular file. Unlike {@link Files#isRegularFile}, this method
   * throws if the file is inaccessible.
   */
  private static boolean isFile(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class).isRegularFile();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  @Override
  public boolean exists(String path) throws IOException {
    Path file = resolve(path);
    return lookUp(() -> isFile(file));
  }

  @Override
  public DiskFile open(String path, Disk.IoQueue queue) throws IOException {
    Path file = resolve(path);
    try {
      FileChannel channel = lookUp(() -> openChannel(file));
      OpenFile opened = new OpenFile(path, file, queue(queue), channel, openFiles::remove);
      openFiles.add(opened);
      return opened;
    } catch (AccessDeniedException e) {
      throw e; // do not mistake an inaccessible directory for a full disk
    } catch (IOException e) {
      throw DiskFullCheck.classify(e, path, parent(file), 1);
    }
  }

  private FileChannel openChannel(Path file) throws IOException {
    Path directory = parent(file);
    createDirectories(directory);
    // Check for write access now, so that a permission problem is reported at startup. Otherwise it
    // would only appear when the node creates its next file here, possibly hours later.
    directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
    names.prepare(directory);
    return FileChannel.open(file, READ_AND_WRITE, ownerOnly(file, "rw-------"));
  }

  private <T> T lookUp(FileNames.Lookup<T> lookup) throws IOException {
    try {
      return ReadPool.call(() -> names.lookUp(lookup));
    } catch (IOException e) {
      throw AccessErrors.explain(e, root);
    }
  }

  @Override
  public void rename(String from, String to, Disk.IoQueue queue, Completion completion) {
    Path source = resolve(from);
    Path target = resolve(to);
    submitNameOperation(
        queue,
        () -> {
          createDirectories(parent(target));
          names.rename(source, target);
        },
        completion);
  }

  @Override
  public void delete(String path, Disk.IoQueue queue, Completion completion) {
    Path file = resolve(path);
    submitNameOperation(queue, () -> names.delete(file), completion);
  }

  @Override
  public void syncDirectory(String directory, Disk.IoQueue queue, Completion completion) {
    Path path = directory.isEmpty() ? root : resolve(directory);
    submitNameOperation(queue, () -> names.sync(path), completion);
  }

  /**
   * Fails with a {@link NoSuchFileException}, as {@link Disk} declares, if the directory is gone.
   */
  @Override
  public long usableBytes() throws IOException {
    long bytes = root.toFile().getUsableSpace(); // faster than FileStore, which scans all mounts
    if (bytes == 0 && Files.notExists(root)) {
      throw new NoSuchFileException(
          root.toString(),
          null,
          "the data directory was deleted or moved; move it back and restart, or replace this node");
    }
    return bytes;
  }

  /**
   * Waits for all submitted operations, then closes the disk and any open files. Later operations
   * fail.
   */
  @Override
  public void close() {
    for (IoQueueThread queue : queues) {
      queue.close();
    }
    try (directoryLock) {
      openFiles.forEach(OpenFile::closeWithDisk);
      names.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot release the lock of " + root, e);
    }
  }

  private void submitNameOperation(
      Disk.IoQueue queue, Operation.Action action, Completion completion) {
    queue(queue).submit(new Operation.NameOperation(action, completion));
  }

  private IoQueueThread queue(Disk.IoQueue queue) {
    return queues[queue.ordinal()];
  }

  private Path resolve(String path) {
    Path resolved = root.resolve(path).normalize();
    boolean inside = resolved.startsWith(root) && !resolved.equals(root);
    Checks.argument(
        inside && !path.startsWith("/") && !("/" + path + "/").contains("/../"),
        "a path must be relative and stay inside its disk");
    Checks.argument(!path.equals(DirectoryLock.NAME), "the lock file is reserved");
    return resolved;
  }

  private static Path parent(Path file) {
    Path parent = file.getParent();
    Checks.that(parent != null, "a file on a disk must have a parent directory");
    return parent == null ? file : parent;
  }

  /** Durably creates a directory and its parents, each readable only by its owner. */
  private static void createDirectories(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parentDirectory = directory.getParent();
    if (parentDirectory != null) {
      createDirectories(parentDirectory);
    }
    try {
      Files.createDirectory(directory, ownerOnly(directory, "rwx------"));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw new IOException(
            "not a directory: "
                + directory
                + (Files.isSymbolicLink(directory)
                    ? " is a link that does not point to a directory; check that its target is"
                        + " mounted"
                    : " is a file; check the path of the data directory"),
            e);
      }
    }
    if (parentDirectory != null && !Platform.hasWindowsRules(parentDirectory)) {
      try (FileChannel parent = FileChannel.open(parentDirectory, StandardOpenOption.READ)) {
        parent.force(true);
      }
    }
  }

  private static FileAttribute<?>[] ownerOnly(Path path, String permissions) {
    boolean posix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
    return posix
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
