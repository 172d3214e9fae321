package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.TimedScenario;
import dev.trimaran.cli.output.Console;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.Usage;
import dev.trimaran.server.dashboard.TraceViewer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates {@code docs/reference/cli.md} from the help of every program of the launcher. */
class CliPageTest {

  private static final Path PAGE = Path.of("../docs/reference/cli.md");
  private static final String REGENERATE = ".ci/tests cli CliPageTest -Dpages.rewrite=true";

  private final CliPage page = new CliPage();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  @Test
  void thePageMatchesTheHelp() throws IOException {
    var cli = new Cli(new Console(InputStream.nullInputStream(), out, out, false));
    cli.withAllSubcommands().getSubcommands().values().forEach(page::add);
    for (String name : Subcommands.LAUNCHER_COMMANDS) {
      addProgram(name);
    }
    String text = page.render(REGENERATE);
    if (Boolean.getBoolean("pages.rewrite")) {
      Files.writeString(PAGE, text);
    }
    assertThat(PAGE)
        .as("the page is stale; run %s", REGENERATE)
        .usingCharset(UTF_8)
        .hasContent(text);
  }

  private void addProgram(String name) throws IOException {
    switch (name) {
      case "server" -> addServer(name, Dialect.TRIMARAN, "");
      case "etcd" -> addServer(name, Dialect.ETCD, "#running-in-place-of-etcd");
      case "trace" -> {
        assertThat(TraceViewer.run(List.of("--help"), out, out)).isZero();
        page.addPlain(name, printed.toString(UTF_8));
      }
      case "learn" -> page.add(new CommandLine(dev.trimaran.learn.Main.class));
      case "bench" -> page.add(new CommandLine(dev.trimaran.benchmarks.Main.class));
      case "chaos" -> {
        var chaos = new CommandLine(dev.trimaran.chaos.process.Main.class);
        ServiceLoader.load(TimedScenario.class).forEach(chaos::addSubcommand);
        page.add(chaos);
      }
      default -> {
        String script = Files.readString(Path.of("../packaging/scripts", name + ".sh"));
        int start = script.indexOf("Usage: trimaran " + name);
        page.addPlain(name, script.substring(start, script.indexOf("\nEND\n", start)));
      }
    }
  }

  /** Adds the help up to the settings, which have their own page. */
  private void addServer(String name, Dialect dialect, String anchor) {
    String help = Usage.of(dialect);
    page.addPlain(name, help.substring(0, help.indexOf("\nNode:\n")));
    page.paragraph("[Server configuration](configuration.md" + anchor + ") lists the other flags.");
  }
}
