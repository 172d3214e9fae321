package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code docs/reference/cli.md} has every verb and every option. */
class CliPageTest {

  private static final Path PAGE = Path.of("../docs/reference/cli.md");

  /** Those of every verb, which the page has once. */
  private static final Set<String> COMMON = Set.of("--help", "--version", "--output");

  @Test
  void thePageIsComplete() throws IOException {
    String page = Files.readString(PAGE);
    List<String> missing = new ArrayList<>();
    PrintStream nowhere =
        new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
    var cli = new Cli(new Console(InputStream.nullInputStream(), nowhere, nowhere, false));
    collect(cli.withAllSubcommands(), page, missing);
    assertThat(missing).isEmpty();
  }

  private static void collect(CommandLine command, String page, List<String> missing) {
    CommandSpec spec = command.getCommandSpec();
    String verb = spec.qualifiedName().replaceFirst("^trimaran ?", "");
    if (command.getSubcommands().isEmpty() && !has(page, "`" + verb)) {
      missing.add(verb);
    }
    for (OptionSpec option : spec.options()) {
      if (!COMMON.contains(option.longestName())
          && List.of(option.names()).stream().noneMatch(name -> has(page, name))) {
        missing.add(verb + " " + option.longestName());
      }
    }
    command.getSubcommands().values().forEach(each -> collect(each, page, missing));
  }

  /** As a whole word: {@code --max} is not in {@code --max-events}. */
  private static boolean has(String page, String word) {
    return Pattern.compile("(?<![\\w-])" + Pattern.quote(word) + "(?![\\w-])").matcher(page).find();
  }
}
