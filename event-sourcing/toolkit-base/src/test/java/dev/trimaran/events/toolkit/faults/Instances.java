package dev.trimaran.events.toolkit.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.faults.Application.Command;
import dev.trimaran.events.toolkit.faults.Journal.Entry;
import dev.trimaran.events.toolkit.faults.Journal.Kind;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The processes of the {@link Application}. Every start has a new instance number. */
final class Instances implements AutoCloseable {

  private final Path directory;
  private final String url;
  private final Journal journal;
  private final Map<Integer, Process> running = new TreeMap<>();
  private int started;

  Instances(Path directory, String url) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.url = url;
    this.journal = new Journal(directory.resolve("journal"));
  }

  int start(long seed) throws IOException {
    int instance = ++started;
    List<String> line = new ArrayList<>(ChildJvm.java(Application.class.getName(), "192m"));
    line.addAll(List.of("" + instance, "" + seed, url, directory.resolve("journal").toString()));
    var builder = new ProcessBuilder(line).redirectErrorStream(true);
    running.put(instance, builder.redirectOutput(output(instance).toFile()).start());
    return instance;
  }

  private Path output(int instance) {
    return directory.resolve("instance" + instance + ".log");
  }

  private Process process(int instance) {
    return Objects.requireNonNull(running.get(instance));
  }

  List<Integer> running() {
    return List.copyOf(running.keySet());
  }

  List<Entry> journal() throws IOException {
    return journal.since(0);
  }

  void execute(int instance, Command command) throws IOException {
    int from = journal.size();
    process(instance).outputWriter(UTF_8).append(command + "\n").flush();
    await(from, Kind.DONE, entry -> entry.instance() == instance);
  }

  void executeOnAll(Command command) throws IOException {
    for (int instance : running()) {
      execute(instance, command);
    }
  }

  /** Waits for a matching entry that is not yet in the journal. */
  Entry awaitNext(Kind kind, Predicate<Entry> filter) throws IOException {
    return await(journal.size(), kind, filter);
  }

  /** Waits for a matching entry at or after an index. Fails if an instance has crashed. */
  Entry await(int from, Kind kind, Predicate<Entry> filter) {
    return Await.value(
        "an instance reports " + kind + " in " + directory,
        () -> {
          for (int instance : running()) {
            if (!process(instance).isAlive()) {
              throw new AssertionError("an instance has crashed; see " + output(instance));
            }
          }
          return journal.since(from).stream()
              .filter(entry -> entry.kind() == kind && filter.test(entry))
              .findFirst();
        });
  }

  void signal(int instance, String signal) throws IOException, InterruptedException {
    Signals.send(signal, process(instance));
  }

  /** Sends SIGKILL, and returns the exit status. */
  int kill(int instance) {
    int status = process(instance).destroyForcibly().onExit().join().exitValue();
    running.remove(instance);
    return status;
  }

  @Override
  public void close() throws IOException {
    running().forEach(this::kill);
    journal.close();
  }
}
