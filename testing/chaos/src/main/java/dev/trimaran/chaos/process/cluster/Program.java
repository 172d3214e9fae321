package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.base.hosting.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A server program under test.
 *
 * @param name the name used in reports and file names
 * @param command the executable and its initial arguments
 * @param environment variables added to the environment of this process
 * @param flags the style of flags that the program accepts
 */
public record Program(
    String name, List<String> command, Map<String, String> environment, Flags flags) {

  private static final Map<String, String> NO_BUILD = Map.of("TRIMARAN_NO_BUILD", "1");

  /** The style of the flags that set a member's name, addresses and peers. */
  public enum Flags {
    ETCD,
    /** The flags of {@code trimaran server}, with the event store enabled. */
    EVENTS,
    /** The same flags, for an embedded member, whose ports all follow from its client port. */
    EMBEDDED
  }

  public Program {
    Checks.argument(!command.isEmpty(), "the command of a program must not be empty");
    command = List.copyOf(command);
    environment = Map.copyOf(environment);
  }

  /** Creates a program that accepts etcd's flags. */
  public Program(String name, List<String> command, Map<String, String> environment) {
    this(name, command, environment, Flags.ETCD);
  }

  /** Returns a program whose command line is complete, so its style of flags is irrelevant. */
  public static Program of(String name, List<String> command) {
    return new Program(name, command, Map.of());
  }

  /** Returns the etcd that is installed on this machine. */
  public static Program etcd() {
    return of("etcd", List.of("etcd"));
  }

  /**
   * Returns the program {@code trimaran etcd}, which accepts etcd's flags. Trimaran must already be
   * built.
   *
   * @param launcher the path of the {@code trimaran} script
   */
  public static Program trimaran(Path launcher) {
    return new Program("trimaran", launcherCommand(launcher, "etcd"), NO_BUILD);
  }

  /**
   * Returns the program {@code trimaran server}, which can run the key-value store, the cache and
   * the event store.
   */
  public static Program server(Path launcher) {
    return new Program("trimaran", launcherCommand(launcher, "server"), NO_BUILD, Flags.EVENTS);
  }

  private static List<String> launcherCommand(Path launcher, String subcommand) {
    Checks.argument(
        Files.isExecutable(launcher),
        launcher + " is not the launcher; run ./trimaran chaos, or specify --launcher PATH");
    return Launcher.command(launcher.toString(), List.of(subcommand));
  }

  /** Returns this program with an additional environment variable. */
  public Program withVariable(String variable, String value) {
    Map<String, String> extended = new HashMap<>(environment);
    extended.put(variable, value);
    return new Program(name, command, extended, flags);
  }

  /** Returns this program with the file in which it records a trace of its Raft groups. */
  public Program withTraceFile(Path file) {
    String variable = command.contains("etcd") ? "ETCD_TRACE_FILE" : "TRIMARAN_TRACE_FILE";
    return withVariable(variable, file.toString());
  }

  /** Returns this program with additional flags. */
  public Program with(String... flags) {
    return with(List.of(flags));
  }

  /** Returns this program with additional flags. */
  public Program with(List<String> flags) {
    List<String> extended = new ArrayList<>(command);
    extended.addAll(flags);
    return new Program(name, extended, environment, this.flags);
  }
}
