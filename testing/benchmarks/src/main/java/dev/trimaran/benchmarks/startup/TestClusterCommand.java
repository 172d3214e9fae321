package dev.trimaran.benchmarks.startup;

import dev.trimaran.benchmarks.process.Launcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran bench test-cluster}. */
@Command(
    name = "test-cluster",
    mixinStandardHelpOptions = true,
    description = {
      "Measures the first start of a three-node test cluster in a new JVM.",
      "Uses the jars that './build -DskipTests package' last built in each checkout. Programs:"
          + " trimaran, released."
    },
    footer = {"", "Example:", "  trimaran bench test-cluster --released ../old/trimaran"})
public final class TestClusterCommand extends NewJvmCommand {

  private static final List<String> MODULES =
      List.of(
          "testing/testcluster",
          "testing/linearizability",
          "platform/base",
          "packaging/server-jars");
  private static final List<String> MODULES_OF_0_3 = List.of("testcluster", "linearizability");

  public TestClusterCommand() {
    super("three nodes", FirstTestCluster.class);
  }

  @Override
  protected String method() {
    return "The time to build and start a test cluster with all three systems, in a new JVM with"
        + " default settings.";
  }

  @Override
  List<String> jars(Launcher launcher) throws IOException {
    List<String> jars = new ArrayList<>();
    for (String module : version(launcher).startsWith("0.3.") ? MODULES_OF_0_3 : MODULES) {
      jars.add(jar(launcher, module));
    }
    return jars;
  }
}
