package dev.trimaran.operations.local.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.FileTrees;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The directory of a local cluster, with the files and operations that only its administration
 * needs.
 */
public final class WritableDirectory extends ClusterDirectory {

  private static final int SECRET_BYTES = 32;
  private static final int MAX_DELETE_ATTEMPTS = 100;

  public WritableDirectory(Path path) {
    super(path);
  }

  public Path log(Member member) {
    return home(member).resolve("server.log");
  }

  /** Returns the lines of a node's log. Invalid UTF-8 is replaced rather than rejected. */
  public List<String> logLines(Member member) throws IOException {
    return Files.exists(log(member))
        ? new String(Files.readAllBytes(log(member)), UTF_8).lines().toList()
        : List.of();
  }

  /** Like {@link #member}, but also finds a removed node whose log file still exists. */
  public Member memberWithLog(String name) {
    Layout layout = requireLayout();
    return IntStream.rangeClosed(1, Layout.MAX_TOTAL_NODES)
        .mapToObj(layout::member)
        .filter(member -> member.name().equals(name) && Files.exists(log(member)))
        .findFirst()
        .orElseGet(() -> member(name));
  }

  /** Returns the member with the given name, or throws an error that lists the valid names. */
  public Member member(String name) {
    Layout layout = requireLayout();
    return layout.members().stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            TrimaranException.invalid(
                "NO_SUCH_NODE",
                "there is no node " + name + " in " + path(),
                "the nodes are "
                    + String.join(", ", layout.members().stream().map(Member::name).toList())));
  }

  public NodeProcess timer(Member member) {
    return new NodeProcess(home(member).resolve("timer"));
  }

  public Path chaosMark() {
    return path().resolve("chaos");
  }

  public boolean isChaosAllowed() {
    return Files.exists(chaosMark());
  }

  /** Creates or deletes an empty marker file. */
  public static void setMark(Path mark, boolean isSet) throws IOException {
    if (isSet) {
      DurableFiles.writePublic(mark, "");
    } else {
      DurableFiles.delete(mark);
    }
  }

  public void setRemoved(Member member) throws IOException {
    setMark(removedMark(member), true);
  }

  /** Returns whether a new node can take this node's name, ports and directory. */
  public boolean isVacant(Member member) {
    return !Files.exists(data(member)) && process(member).running().isEmpty();
  }

  /** Deletes the marker files that an earlier node with the same name has left. */
  public void resetMarks(Member member) throws IOException {
    setMark(removedMark(member), false);
    setLeaving(member, false);
  }

  public void setLeaving(Member member, boolean setLeaving) throws IOException {
    setMark(leavingMark(member), setLeaving);
  }

  public Path loginsMark() {
    return path().resolve("logins-set");
  }

  private Path secretFile() {
    return path().resolve("cache-secret");
  }

  /** Returns the file with the cluster secret, creating it if necessary. */
  public Path secret() throws IOException {
    return createSecret(secretFile());
  }

  /** Writes a random secret that only the owner can read, unless the file exists. */
  public static Path createSecret(Path file) throws IOException {
    if (!Files.exists(file)) {
      byte[] secret = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(secret);
      DurableFiles.write(file, HexFormat.of().formatHex(secret) + "\n");
    }
    return file;
  }

  /** Prevents other commands from starting nodes in this directory until the channel is closed. */
  public FileChannel lock() throws IOException {
    DurableFiles.createPublicDirectories(path());
    FileChannel lock =
        FileChannel.open(
            path().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw TrimaranException.failed(
          "BUSY",
          "another trimaran up is already running in " + path(),
          "wait for it to finish, or choose another --dir");
    }
    return lock;
  }

  /**
   * Acquires the fault lock, waiting until no other command is injecting or ending a fault. The
   * lock is needed because ending a kill fault restarts a node, which must not happen while the
   * cluster is being stopped.
   */
  public FileChannel lockFaults() throws IOException {
    FileChannel lock =
        FileChannel.open(
            path().resolve("fault-lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      lock.lock();
      return lock;
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  private Path unfinishedRestore() {
    return path().resolve("unfinished-restore");
  }

  /** Marks the directory as being restored from a backup, until {@link #endRestore} is called. */
  public void beginRestore(Path backup) throws IOException {
    DurableFiles.writePublic(unfinishedRestore(), backup + "\n");
  }

  public void endRestore() throws IOException {
    DurableFiles.delete(unfinishedRestore());
  }

  public boolean isRestoreUnfinished() {
    return Files.exists(unfinishedRestore());
  }

  /**
   * Throws an error if a restore has not finished. Starting an empty cluster instead would hide the
   * failed restore.
   */
  public void requireRestored() {
    if (isRestoreUnfinished()) {
      throw TrimaranException.wrongState(
          "NOT_RESTORED",
          "the restore of a backup into " + path() + " has not completed",
          "restore again: trimaran restore BACKUP "
              + dirOption()
              + " (trimaran stream restore BACKUP for a backup of events), or choose"
              + " another --dir for an empty cluster");
    }
  }

  /** Deletes the data left by an unfinished restore, but keeps the logs. */
  public void clearUnfinishedRestore() throws IOException {
    Checks.that(isRestoreUnfinished(), "only the data of an unfinished restore may be deleted");
    for (int i = 1; i <= Layout.MAX_NODES; i++) {
      clear(path().resolve("n" + i).resolve("data"));
    }
  }

  /** Deletes the data of a node that has never served requests, but keeps its log. */
  public void clear(Member member) throws IOException {
    clear(data(member));
  }

  /**
   * Deletes a directory tree. Retries if a process that is still shutting down adds or removes a
   * file in the tree.
   */
  public static void clear(Path data) throws IOException {
    for (int attempt = 1; Files.exists(data); attempt++) {
      try {
        FileTrees.delete(data);
      } catch (NoSuchFileException | DirectoryNotEmptyException e) {
        if (attempt == MAX_DELETE_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /**
   * Deletes the layout and the secret, so that the directory can be used for a different cluster.
   */
  public void deleteLayout() throws IOException {
    DurableFiles.delete(layoutFile());
    DurableFiles.delete(secretFile());
    DurableFiles.delete(loginsMark());
  }

  /** Writes a changed layout, and keeps the cluster's security settings. */
  public void write(Layout layout) throws IOException {
    write(layout, eventsAuthority(), credentials().isPresent());
  }

  public void write(Layout layout, Optional<Path> events, boolean isSecure) throws IOException {
    DurableFiles.writePublic(layoutFile(), format(layout, events, isSecure));
  }

  /** Replaces a file that the dashboard reads, so that it never sees a partly written file. */
  public static void writeReport(Path file, String json) throws IOException {
    // A late report must not recreate the directory of a destroyed cluster.
    if (Files.isDirectory(file.resolveSibling("."))) {
      // A report is only for display, so it does not wait for an fsync.
      Path temporary = file.resolveSibling(file.getFileName() + DurableFiles.TEMPORARY_SUFFIX);
      try (var out = Channels.newOutputStream(DurableFiles.create(temporary))) {
        out.write(json.getBytes(UTF_8));
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  public static String absolute(Path path) {
    return path.toAbsolutePath().normalize().toString();
  }
}
