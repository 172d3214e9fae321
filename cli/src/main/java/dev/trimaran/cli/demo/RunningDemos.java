package dev.trimaran.cli.demo;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.trimaran.cli.output.Output;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/**
 * Makes a running demo the default for {@code --dir}. The subcommands {@code up} and {@code
 * restore} never select a demo, because they replace data, and the demo deletes its directory when
 * it exits.
 */
public final class RunningDemos {

  static final String DIRECTORY_PREFIX = "trimaran-demo-";

  private final ClusterDirectory local = new ClusterDirectory(ClusterDirectory.DEFAULT_PATH);
  private final ParseResult command;
  private final Output output;

  public RunningDemos(ParseResult parsed, Output output) {
    this.command = parsed.asCommandLineList().getLast().getParseResult();
    this.output = output;
  }

  /** Sets {@code --dir} if the subcommand should use a demo, and prints a notice. */
  public void select() {
    if (command.hasMatchedOption("--dir")
        || command.isUsageHelpRequested()
        || command.isVersionHelpRequested()) {
      return;
    }
    switch (command.commandSpec().qualifiedName()) {
      case "trimaran ps", "trimaran fault" -> useIfUnique(find());
      case "trimaran logs", "trimaran down" -> {
        // A stopped cluster still has logs, and repeating down must not stop a second cluster.
        if (Files.exists(local.path())) {
          find().forEach(this::mention);
        } else {
          useIfUnique(find());
        }
      }
      case "trimaran status",
          "trimaran backup",
          "trimaran ring add",
          "trimaran ring remove",
          "trimaran member add",
          "trimaran member remove",
          "trimaran member replace" -> {
        if (!hasExplicitEndpoints() && !command.hasMatchedOption("--verify")) {
          useIfUnique(find().stream().filter(this::hasDefaultAddresses).toList());
        }
      }
      default -> {}
    }
  }

  /** If a port is taken while a demo runs, returns a copy of the failure that names the demo. */
  public static TrimaranException explain(TrimaranException failure) {
    if (!failure.code().equals("PORT_TAKEN") || findAll().isEmpty()) {
      return failure;
    }
    return failure.withHint(
        "trimaran demo is running, and may be using the port: press q in its terminal. Otherwise, "
            + failure.hint());
  }

  private void useIfUnique(List<ClusterDirectory> demos) {
    if (demos.size() == 1) {
      command.commandSpec().findOption("--dir").setValue(demos.getFirst().path());
      output.info("using the running demo in " + demos.getFirst().path());
    } else {
      demos.forEach(this::mention);
    }
  }

  private void mention(ClusterDirectory demo) {
    output.info("a demo is running; to select it, add " + demo.dirOption());
  }

  private boolean hasExplicitEndpoints() {
    return command.matchedOptions().stream()
            .anyMatch(option -> option.longestName().contains("endpoint"))
        || System.getenv().keySet().stream()
            .anyMatch(name -> name.matches("TRIMARAN_.*ENDPOINTS?"));
  }

  /** Returns whether a client would reach this demo anyway, rather than some other server. */
  private boolean hasDefaultAddresses(ClusterDirectory demo) {
    return Stream.of(Service.values())
        .allMatch(service ->
            demo.endpoints(service)
                .contains(
                    local.endpoints(service).stream()
                        .findFirst()
                        .orElse("127.0.0.1:" + service.defaultPort())));
  }

  /** Returns the user's running demos, or none if the default cluster takes precedence. */
  private List<ClusterDirectory> find() {
    try {
      return isLocalClusterStarted() ? List.of() : findAll();
    } catch (RuntimeException _) {
      return List.of(); // The subcommand reports any problem with the default directory.
    }
  }

  private static List<ClusterDirectory> findAll() {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    List<ClusterDirectory> demos = new ArrayList<>();
    try (var paths = Files.newDirectoryStream(temporary, DIRECTORY_PREFIX + "*")) {
      for (Path path : paths) {
        if (isOwnRunningDemo(path)) {
          demos.add(new ClusterDirectory(path));
        }
      }
    } catch (IOException | RuntimeException _) {
      return List.of(); // A demo cannot run without a readable temporary directory.
    }
    return demos;
  }

  /** A dead node counts as started, because {@code fault heal} must be able to restart it. */
  private boolean isLocalClusterStarted() {
    return local.layout().stream()
        .flatMap(layout -> layout.members().stream())
        .anyMatch(member -> local.process(member).state() != NodeProcess.State.STOPPED);
  }

  /** Checks the owner, because any user can create a directory that names processes to kill. */
  private static boolean isOwnRunningDemo(Path path) {
    try {
      return Files.getOwner(path, NOFOLLOW_LINKS).getName().equals(System.getProperty("user.name"))
          && new ClusterDirectory(path).isRunning();
    } catch (IOException | RuntimeException _) {
      return false; // The demo is starting or exiting, or has left damaged files.
    }
  }
}
