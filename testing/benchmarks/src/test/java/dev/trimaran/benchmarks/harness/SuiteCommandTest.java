package dev.trimaran.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import tools.jackson.databind.json.JsonMapper;

class SuiteCommandTest {

  @Command(name = "fake")
  private static final class Fake extends SuiteCommand {
    private static final Row ROW = Row.of("put", Metric.PER_SECOND);

    @Override
    public List<String> programs() {
      return List.of(TRIMARAN, "trimaran3", RELEASED, "etcd", "absent");
    }

    @Override
    protected List<String> competitors() {
      return List.of("etcd", "absent");
    }

    @Override
    protected Contender contender(String name) throws IOException {
      if (name.equals("absent")) {
        throw new IOException("absent was not found; install it");
      }
      return new Contender(
          "1.0", true, turn -> turn.record(ROW, Phase.WARM, Map.of(Metric.PER_SECOND, 5)));
    }

    @Override
    protected List<Row> rows() {
      return List.of(ROW);
    }

    @Override
    protected String method() {
      return "";
    }
  }

  private static Suite suite(String... arguments) throws IOException {
    return CommandLine.populateCommand(new Fake(), arguments).suite("fake");
  }

  private static Set<String> programs(String... arguments) throws IOException {
    return suite(arguments).contenders().keySet();
  }

  @Test
  void theOptionsSelectThePrograms() throws IOException {
    assertThat(programs("--released=old")).containsExactly("trimaran", "etcd", "released");
    assertThat(programs("--against=etcd")).containsExactly("trimaran", "etcd");
    assertThat(programs("--against=trimaran")).containsExactly("trimaran", "trimaran-2");
    assertThat(programs("--against=trimaran3,etcd")).containsExactly("trimaran3", "etcd");
    assertThat(programs("--against=none")).containsExactly("trimaran");
    assertThatThrownBy(() -> suite("--against=other")).hasMessageContaining("choose from trimaran");
  }

  @Test
  void aMissingCompetitorIsNamedInTheReportUnlessItWasRequested() throws IOException {
    assertThat(suite().notes()).containsExactly("NOT MEASURED: absent was not found; install it");
    assertThatThrownBy(() -> suite("--against=absent")).hasMessageContaining("install it");
  }

  @Test
  void printsTheResultsAsJson() {
    var out = new StringWriter();
    var line =
        new CommandLine(new Fake())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(new StringWriter()));

    assertThat(line.execute("--against=none", "--rounds=1", "-o", "json")).isZero();
    assertThat(JsonMapper.shared().readTree(out.toString()).at("/suites/0/name").asString())
        .isEqualTo("fake");
  }
}
