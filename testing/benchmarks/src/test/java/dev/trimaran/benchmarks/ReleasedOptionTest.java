package dev.trimaran.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ReleasedOptionTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "all --suites=events-postgres",
        "events --against=trimaran-postgres,postgres",
        "events --against=trimaran-postgres,trimaran-postgres",
        "toolkit",
        "workers"
      })
  void loadsTheToolkitFromTheLibrariesOfTheEarlierRelease(String command) throws IOException {
    Path current = release("current", System.getProperty("java.class.path"));
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(
        List.of("--trimaran=" + current, "--postgres=" + current.getParent(), "--time-limit=0"));
    var errors = new StringWriter();
    assertThat(run(words, errors)).as("%s", errors).isZero();

    words.add("--released=" + release("earlier", "without-toolkit.jar"));

    assertThat(run(words, errors)).isOne();
    assertThat(errors.toString()).contains("cannot load the release's event log for PostgreSQL");
  }

  private static int run(List<String> words, StringWriter errors) {
    return Main.commandLine()
        .setOut(new PrintWriter(new StringWriter()))
        .setErr(new PrintWriter(errors))
        .execute(words.toArray(String[]::new));
  }

  private Path release(String name, String classPath) throws IOException {
    Path bin = Files.createDirectories(directory.resolve(name + "/bin"));
    Files.writeString(
        Files.createDirectory(bin.resolveSibling("lib")).resolve("jars"),
        classPath.replace(':', '\n'));
    for (String program : List.of("trimaran", "postgres")) {
      Path script = Files.writeString(bin.resolve(program), "#!/bin/sh\necho 1.0\n");
      assertThat(script.toFile().setExecutable(true)).isTrue();
    }
    return bin.resolve("trimaran");
  }
}
