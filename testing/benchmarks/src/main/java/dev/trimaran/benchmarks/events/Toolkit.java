package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.process.Executables;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The toolkit of some release, on PostgreSQL. The methods use only the JDK's types, so that they
 * can cross class loaders.
 */
public interface Toolkit {

  /** A client with a stream of its own. Each call returns whether it had the expected result. */
  interface Client {
    boolean append();

    boolean appendWithCondition();

    boolean readStream();

    boolean readLog();
  }

  /** Returns the script that creates the log. */
  String schemaSql();

  /** Opens the log for the methods below. */
  void open(DataSource pool);

  Client client(String stream, int eventsPerCall, int filledStreams, byte[] payload);

  /** Appends the workers' input: one event in each of the given number of streams. */
  void placeOrders(int count);

  /**
   * Starts a handler that runs {@code call} for each order, and returns the action that stops it.
   */
  Runnable startHandler(int concurrency, Runnable call);

  /**
   * Starts a process manager that sends a command for each order. The command runs {@code call}.
   */
  Runnable startProcessManager(int concurrency, Runnable call);

  /** Returns whether the release has the setting. Without it, a worker makes one call at a time. */
  boolean hasConcurrency();

  /** Returns an application on the open log, with its read models in the pool's database. */
  Bank bank(DataSource pool);

  void close();

  /** Loads the toolkit from a class path. Its class loader stays open until the process exits. */
  static Toolkit load(String classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    // The release has benchmarks of its own, which must not replace these.
    String all = Executables.location(Toolkit.class) + File.pathSeparator + classPath;
    for (String entry : all.split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            boolean isShared =
                Stream.of(Toolkit.class, Client.class, Bank.class)
                    .anyMatch(type -> type.getName().equals(name));
            return isShared ? Class.forName(name) : super.findClass(name);
          }
        };
    try {
      loader.loadClass("dev.trimaran.events.toolkit.postgres.PostgresEventLog");
      return loader
          .loadClass(ToolkitCalls.class.getName())
          .asSubclass(Toolkit.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new IOException(
          "cannot load the release's event log for PostgreSQL ("
              + e
              + "); specify the last release",
          e);
    }
  }
}
