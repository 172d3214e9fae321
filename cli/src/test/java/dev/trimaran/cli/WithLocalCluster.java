package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base of tests that start a local cluster of real processes and use it through the command. */
public abstract class WithLocalCluster {

  @TempDir private Path temporary = Path.of("");

  record Ran(int exit, String out, String err) {}

  @BeforeEach
  void startServersFromTheClassPath() throws IOException {
    installLauncher(temporary);
  }

  /** Makes the command start servers from the test's class path. */
  static void installLauncher(Path directory) throws IOException {
    Path launcher = directory.resolve("launcher");
    Files.writeString(
        launcher,
        """
        #!/bin/sh
        exec '%s' -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \\
          --sun-misc-unsafe-memory-access=allow -cp '%s' dev.trimaran.server.Main "$@"
        """
            .formatted(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path"))));
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    System.setProperty("trimaran.launcher", launcher.toString());
  }

  @AfterEach
  void down() {
    attempt("down --force");
    System.clearProperty("trimaran.launcher");
  }

  protected Path cluster() {
    return temporary.resolve("cluster");
  }

  Ran attempt(String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    int end = words.contains("--") ? words.indexOf("--") : words.size();
    words.addAll(end, List.of("--dir", cluster().toString()));
    var console =
        new Console(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false);
    int exit = new Cli(console).run(words.toArray(String[]::new));
    return new Ran(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  protected String run(String line) {
    Ran ran = attempt(line);
    assertThat(ran.exit()).as("%s: %s", line, ran.err()).isZero();
    return ran.out();
  }

  /**
   * On ports below those of other tests and of connections; {@code up} looks whether they are free.
   */
  protected void up(String flags) {
    Ran ran;
    do {
      int base = ThreadLocalRandom.current().nextInt(10_000, 12_000);
      ran = attempt("up --timeout 120 --port-base " + base + flags);
    } while (ran.err().contains("cannot be opened"));
    assertThat(ran.exit()).as(ran.err()).isZero();
  }

  protected void kill(String name) throws IOException {
    String pid = Files.readAllLines(cluster().resolve(name).resolve("process")).getFirst();
    ProcessHandle process = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    process.destroyForcibly();
    process.onExit().join();
  }
}
