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
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the JSON fields that release 0.2.0 printed. A time limit of 0 skips all measurements. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ReleasedJsonTest {

  private static final String CACHE_PLAN =
      "seconds startSeconds warmUpSeconds rows pipelines sizes connections keys";

  @ParameterizedTest
  @CsvSource({
    "kv, rivals cells ratios, seconds warmUpSeconds clients nodes keys valueBytes target",
    "events, rivals cells, seconds settleSeconds warmUpSeconds only writers dataBytes logEvents",
    "cache throughput, servers cells, " + CACHE_PLAN,
    "cache-cluster, servers copies, " + CACHE_PLAN,
    "cache memory, servers footprints, entries timeToLive valueBytes restSeconds",
    "cache expiry, servers lags, others probes spreadSeconds windowSeconds"
  })
  void theOutputKeepsItsFields(String command, String fields, String plan, @TempDir Path directory)
      throws IOException {
    Path program = Files.writeString(directory.resolve("program"), "#!/bin/sh\necho 1.0\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--rivals=trimaran", "--trimaran=" + program, "--rounds=2"));
    words.addAll(List.of("--time-limit=0", "--output=json"));
    if (command.startsWith("cache")) {
      words.add("--redis-benchmark=" + program);
    }
    var out = new StringWriter();
    var line = Main.commandLine().setOut(new PrintWriter(out));
    line.setErr(new PrintWriter(new StringWriter()));

    assertThat(line.execute(words.toArray(String[]::new))).isEqualTo(CommandLine.ExitCode.OK);

    JsonNode json = JsonMapper.shared().readTree(out.toString());
    assertThat(json.propertyNames()).contains(fields.split(" "));
    assertThat(json.path("plan").propertyNames()).contains(plan.split(" "));
    assertThat(json.path("plan").path("rounds").intValue()).isEqualTo(2);
  }
}
