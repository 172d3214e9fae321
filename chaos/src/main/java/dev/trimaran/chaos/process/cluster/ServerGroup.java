package dev.trimaran.chaos.process.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A group of servers that share one directory for their logs and data. The processes are killed by
 * {@link #close} or, on Ctrl-C, by a shutdown hook.
 */
public final class ServerGroup implements AutoCloseable {

  private final Path directory;
  private final List<ServerProcess> servers = new CopyOnWriteArrayList<>();
  private final Thread hook = new Thread(this::killAndDelete, "chaos-last-kill");

  private ServerGroup(Path directory) {
    this.directory = directory;
  }

  /** Creates an empty group in a new directory under {@code parent}. */
  public static ServerGroup in(Path parent, String name) throws IOException {
    var group = new ServerGroup(Files.createTempDirectory(parent, "trimaran-chaos-" + name + "-"));
    Runtime.getRuntime().addShutdownHook(group.hook);
    return group;
  }

  /** Adds a server without starting it. */
  public ServerProcess add(
      Member member, List<String> commandLine, Map<String, String> environment) {
    Map<String, String> traced = new HashMap<>(environment);
    String variable = commandLine.contains("etcd") ? "ETCD_TRACE_FILE" : "TRIMARAN_TRACE_FILE";
    traced.put(variable, directory.resolve(member.name() + ".ndjson").toString());
    var server =
        new ServerProcess(member, commandLine, traced, directory.resolve(member.name() + ".log"));
    servers.add(server);
    return server;
  }

  public Path directory() {
    return directory;
  }

  /** Returns the data directory of a server. */
  public Path data(Member member) {
    return directory.resolve(member.name());
  }

  /** Deletes the logs and data. The servers must have exited. */
  public void deleteFiles() throws IOException {
    delete(directory);
  }

  static void delete(Path tree) throws IOException {
    if (!Files.exists(tree)) {
      return;
    }
    List<Path> paths;
    try (var walk = Files.walk(tree)) {
      paths = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.deleteIfExists(path);
    }
  }

  private void killAll() {
    servers.forEach(ServerProcess::close);
    servers.forEach(ServerProcess::awaitExit);
  }

  /**
   * Kills all processes and deletes all files. Runs as a shutdown hook if the run is interrupted.
   */
  private void killAndDelete() {
    killAll();
    try {
      deleteFiles();
    } catch (IOException _) {
      // The JVM is shutting down, so leave the files that cannot be deleted.
    }
  }

  /** Kills all servers and waits for them to exit. The files are kept. */
  @Override
  public void close() {
    killAll();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is already shutting down, so the hook cannot be removed.
    }
  }
}
