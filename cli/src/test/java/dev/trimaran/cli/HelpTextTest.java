package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that every help text consists of complete sentences and has a valid example. */
class HelpTextTest {

  private static final String SENTENCE = "[A-Z].*\\.";
  private static final Pattern SHELL_WORD = Pattern.compile("'([^']*)'|(\\S+)");

  private static CommandLine root() {
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    return new Cli(new Console(InputStream.nullInputStream(), nowhere, nowhere, false))
        .withAllSubcommands();
  }

  private static Stream<CommandSpec> commands(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(HelpTextTest::commands));
  }

  /** A list of subcommands shows only the first element of each description. */
  @Test
  void everySummaryIsACompleteSentence() {
    assertThat(commands(root()))
        .allSatisfy(command ->
            assertThat(command.usageMessage().description()[0])
                .as(command.qualifiedName())
                .matches(SENTENCE));
  }

  @Test
  void everyOptionAndParameterIsDescribedInCompleteSentences() {
    for (CommandSpec command : commands(root()).toList()) {
      for (ArgSpec argument : command.args()) {
        assertThat(argument.description())
            .as("%s: %s", command.qualifiedName(), argument)
            .isNotEmpty()
            .allMatch(paragraph -> paragraph.matches(SENTENCE));
      }
    }
  }

  @Test
  void everyCommandHasExamplesThatParse() {
    CommandLine root = root();
    for (CommandSpec command : commands(root).toList()) {
      List<String> examples =
          Stream.of(command.usageMessage().footer())
              .dropWhile(line -> !line.matches("Examples?:"))
              .skip(1)
              .toList();
      assertThat(examples).anyMatch(example -> example.contains(command.qualifiedName()));
      for (String example : examples) {
        assertThat(example).as("a longer line would be wrapped").hasSizeLessThan(80);
        root.parseArgs(arguments(example));
      }
    }
  }

  /** Returns the words between {@code trimaran} and the first shell operator. */
  private static String[] arguments(String example) {
    return SHELL_WORD
        .matcher(example.replaceFirst("^.*?trimaran ", "").replaceFirst("( [<|] .*|\\))$", ""))
        .results()
        .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
        .toArray(String[]::new);
  }
}
