package dev.trimaran.benchmarks.startup;

import dev.trimaran.benchmarks.process.Launcher;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code trimaran bench first-lock}. */
@Command(
    name = "first-lock",
    mixinStandardHelpOptions = true,
    description = {
      "Measures the start of a temporary embedded member and its first lock in a new JVM.",
      "Needs './build -DskipTests package' in each checkout. Programs: trimaran, released."
    },
    footer = {"", "Example:", "  trimaran bench first-lock --released ../old/trimaran"})
public final class FirstLockCommand extends NewJvmCommand {
  private static final List<String> MODULES =
      List.of(
          "api/embedded",
          "api/client",
          "platform/base",
          "platform/json",
          "raft/client",
          "event-sourcing/client",
          "event-sourcing/toolkit",
          "event-sourcing/toolkit-base",
          "packaging/server-jars");
  private static final String LIBRARIES =
      "(grpc|netty|protobuf|guava|failureaccess|perfmark|gson|jackson|caffeine|jedis|slf4j-api).*";

  public FirstLockCommand() {
    super("one embedded member", FirstLock.class);
  }

  @Override
  protected String method() {
    return "The time to start a temporary embedded member and to lock and unlock once, in a new JVM with"
        + " default settings and no logging backend.";
  }

  @Override
  List<String> jars(Launcher launcher) throws IOException {
    List<String> jars = new ArrayList<>();
    for (String module : MODULES) {
      jars.add(jar(launcher, module));
    }
    Stream.of(launcher.classPath().split(File.pathSeparator))
        .filter(jar -> new File(jar).getName().matches(LIBRARIES))
        .forEach(jars::add);
    return jars;
  }
}
