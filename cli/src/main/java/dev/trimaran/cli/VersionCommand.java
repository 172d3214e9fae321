package dev.trimaran.cli;

import dev.trimaran.base.hosting.Release;
import dev.trimaran.cli.output.ConsoleCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code trimaran version}. */
@Command(
    name = "version",
    description = "Prints the versions of Trimaran and of the Java runtime.",
    footer = {"", "Example:", "  trimaran version -o json"})
final class VersionCommand extends ConsoleCommand {

  @Override
  public void run() {
    String version = Release.version();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("version", version);
    data.put("java", Runtime.version().toString());
    output().result(data, "trimaran %s (Java %s)".formatted(version, Runtime.version()));
  }
}
