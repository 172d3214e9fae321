package dev.trimaran.server.cache;

import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.server.Parameters;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds files of Redis that the cache does not read because of their name or their directory. */
final class UnreadCacheFiles {
  private static final Pattern OWN = Pattern.compile("cache-[0-9a-f]{16}\\.(log|snapshot)");

  /** The names that the cache reads, or reports itself. */
  private static final Pattern KNOWN =
      Pattern.compile("dump.*\\.rdb|appendonly\\.aof|appendonlydir|users\\.acl(\\.tmp)?");

  private static final Pattern DATA = Pattern.compile("(?i).*\\.(rdb|aof|manifest)\\b.*");

  private UnreadCacheFiles() {}

  /**
   * Returns a warning for each such file. Data files matter only until the cache has its own.
   *
   * @throws IOException if a file that may hold the password would be taken for absent
   */
  static List<String> warnings(Path dataDirectory, Path cacheDirectory) throws IOException {
    Path cache = cacheDirectory.toAbsolutePath().normalize();
    for (Path file : List.of(cache.resolve(Users.FILE), cache.resolve(Parameters.FILE))) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file)) {
        throw new IOException(
            file
                + " is a directory or a broken link, so the cache would start without its passwords;"
                + " mount or link the file correctly, or remove it");
      }
    }
    Set<Path> entries = new TreeSet<>(list(cache));
    boolean isNew = entries.stream().noneMatch(entry -> matches(OWN, entry));
    entries.addAll(list(dataDirectory.toAbsolutePath().normalize()));
    entries.remove(cache);
    entries.removeIf(entry -> cache.equals(entry.getParent()) && matches(KNOWN, entry));
    Path users = cache.resolve(Users.FILE);
    List<String> warnings = new ArrayList<>();
    for (Path entry : entries) {
      if (entry.toString().endsWith(".acl") && !Files.exists(users)) {
        warnings.add(
            "%s is not read; to load its users, move it to %s and run ACL LOAD"
                .formatted(entry, users));
      } else if (isNew && holdsData(entry)) {
        warnings.add(
            ("%s is not read: the cache imports only dump.rdb, appendonlydir or appendonly.aof"
                    + " from %s; to import this data, stop the server, give the data one of these"
                    + " names, and move away any cache-* files that were written meanwhile")
                .formatted(entry, cache));
      }
    }
    return warnings;
  }

  private static boolean holdsData(Path entry) {
    if (Files.isDirectory(entry)) {
      return list(entry).stream().anyMatch(file -> matches(DATA, file));
    }
    return matches(DATA, entry) || entry.toString().endsWith(".snapshot") || hasHeader(entry);
  }

  private static boolean hasHeader(Path file) {
    // Closing a lock file would release this process's lock on it.
    if (!Files.isRegularFile(file) || file.toString().endsWith("lock")) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return RdbVersion.ofHeader(
              Arrays.copyOf(in.readNBytes(RdbVersion.HEADER_BYTES), RdbVersion.HEADER_BYTES))
          >= 0;
    } catch (IOException e) {
      return false; // An unreadable file of another program must not stop the server.
    }
  }

  private static boolean matches(Pattern names, Path entry) {
    return names.matcher(String.valueOf(entry.getFileName())).matches();
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // The directory does not exist yet, or is unreadable like lost+found.
    }
  }
}
