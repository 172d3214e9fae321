package dev.trimaran.deployment;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One process of the shop. Its name begins with its version, as in {@code 2a}. */
record Replica(String name, Process process, Path logFile) {
  private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+)");
  private static final int EXIT_BY_SIGTERM = 143;

  /** Starts a replica whose JVM arguments are in the directory's file for its version. */
  static Replica start(Path directory, String name) throws IOException {
    Path log = directory.resolve(name + ".log");
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + directory.resolve(name.charAt(0) + ".arguments"),
            "dev.trimaran.examples.shop.Shop",
            "--server.port=0",
            "--shop.snapshot-every=2",
            "--shop.payment-timeout=45s");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    return new Replica(name, process, log);
  }

  String log() throws IOException {
    return Files.readString(logFile);
  }

  void awaitLog(String text) throws Exception {
    Deployment.await(
        name + " logs '" + text + "'",
        () -> {
          Deployment.check(process.isAlive(), name + " has exited");
          return log().contains(text);
        });
  }

  URI awaitAddress() throws Exception {
    awaitLog("Started Shop");
    Matcher port = PORT.matcher(log());
    Deployment.check(port.find(), name + " has not logged its port");
    return URI.create("http://127.0.0.1:" + port.group(1));
  }

  void stop() throws InterruptedException {
    process.destroy();
    Deployment.check(
        process.waitFor(2, TimeUnit.MINUTES) && process.exitValue() == EXIT_BY_SIGTERM,
        name + " did not stop cleanly");
  }

  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
