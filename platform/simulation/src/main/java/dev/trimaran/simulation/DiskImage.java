package dev.trimaran.simulation;

import dev.trimaran.base.random.SeededRandomness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a node's disk. It tracks two versions of the directory entries: those visible to
 * the node and those that would survive a crash. Directory changes become durable in order, as in a
 * journaling file system.
 */
final class DiskImage {

  /**
   * A directory change that is not yet durable.
   *
   * @param path the path that is created or removed
   * @param file the file at that path, or null if the path is removed
   * @param renamedFrom the old path if the change is a rename, otherwise null
   */
  private record NameChange(String path, @Nullable FileImage file, @Nullable String renamedFrom) {

    boolean affects(String directory) {
      return directoryOf(path).equals(directory)
          || (renamedFrom != null && directoryOf(renamedFrom).equals(directory));
    }

    void applyTo(NavigableMap<String, FileImage> names) {
      if (renamedFrom != null) {
        names.remove(renamedFrom);
      }
      if (file == null) {
        names.remove(path);
      } else {
        names.put(path, file);
      }
    }
  }

  private final SeededRandomness random;
  private final NavigableMap<String, FileImage> names = new TreeMap<>();
  private final NavigableMap<String, FileImage> durableNames = new TreeMap<>();
  private final List<NameChange> unsynced = new ArrayList<>();
  DiskSettings settings = DiskSettings.HEALTHY;

  /** The number of disk operations performed so far. */
  long operations;

  /** A directory in which all file and directory syncs fail, or null. */
  @Nullable String unsyncable;

  DiskImage(SeededRandomness random) {
    this.random = random;
  }

  static String directoryOf(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? "" : path.substring(0, slash);
  }

  void wipe() {
    names.clear();
    durableNames.clear();
    unsynced.clear();
  }

  SeededRandomness random() {
    return random;
  }

  @Nullable FileImage find(String path) {
    return names.get(path);
  }

  List<String> list(String directory) {
    List<String> found = new ArrayList<>();
    for (String path : names.keySet()) {
      if (directoryOf(path).equals(directory)) {
        found.add(path.substring(path.lastIndexOf('/') + 1));
      }
    }
    return found;
  }

  /** Returns all paths, sorted. */
  Collection<String> paths() {
    return names.keySet();
  }

  FileImage create(String path) {
    FileImage file = new FileImage();
    change(new NameChange(path, file, null));
    return file;
  }

  void rename(String from, String to, FileImage file) {
    if (!from.equals(to)) {
      change(new NameChange(to, file, from));
    }
  }

  void delete(String path) {
    if (names.containsKey(path)) {
      change(new NameChange(path, null, null));
    }
  }

  /** Decides whether the next sync of this file or directory fails. */
  boolean shouldFailSync(String path) {
    String failingDirectory = unsyncable;
    boolean inBrokenDirectory =
        failingDirectory != null && (path + "/").startsWith(failingDirectory + "/");
    double probability = settings.syncFailure();
    return inBrokenDirectory || (probability > 0 && random.nextDouble() < probability);
  }

  void syncDirectory(String directory) {
    unsynced.removeIf(change -> {
      boolean inDirectory = change.affects(directory);
      if (inDirectory) {
        change.applyTo(durableNames);
      }
      return inDirectory;
    });
  }

  /** Returns the free space in bytes. */
  long usableBytes() {
    if (settings.capacityBytes() == Long.MAX_VALUE) {
      return Long.MAX_VALUE;
    }
    long freeBytes = settings.capacityBytes();
    for (FileImage file : names.values()) {
      freeBytes -= file.size();
    }
    return Math.max(0, freeBytes);
  }

  void crash() {
    for (NameChange change : unsynced) {
      if (random.nextDouble() >= settings.survival()) {
        break; // changes survive in order, so all later ones are lost too
      }
      change.applyTo(durableNames);
    }
    unsynced.clear();
    names.clear();
    names.putAll(durableNames);
    for (FileImage file : names.values()) {
      file.crash(random, settings.survival());
    }
    reopen();
  }

  /**
   * Clears the error state of every file, so that a restarted process can write to the files again.
   */
  void reopen() {
    for (FileImage file : names.values()) {
      file.writeError = null;
    }
  }

  private void change(NameChange change) {
    unsynced.add(change);
    change.applyTo(names);
  }
}
