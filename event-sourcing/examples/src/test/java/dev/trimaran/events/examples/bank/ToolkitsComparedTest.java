package dev.trimaran.events.examples.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the code sizes on the page that compares toolkits against the sources. */
class ToolkitsComparedTest {

  private static final Path TOOLKITS = Path.of("../../testing/benchmarks/src/toolkits");

  /** Matches the names imported from a toolkit: one per line in Java, a list in TypeScript. */
  private static final Pattern NAMES =
      Pattern.compile(
          "import (?:dev\\.trimaran|org\\.axonframework|org\\.occurrent)\\.\\S+;"
              + "|\\w+,(?=[^}]*} from '@event-driven-io/)");

  @Test
  void theComparisonPageHasCurrentLineAndImportCounts() throws IOException {
    List<String> programs =
        List.of(
            Files.readString(
                Path.of("src/test/java/dev/trimaran/events/examples/bank/SmallestBankTest.java")),
            Files.readString(TOOLKITS.resolve("axon/src/test/java/bank/BankAccountTest.java")),
            Files.readString(TOOLKITS.resolve("occurrent/src/test/java/bank/BankAccountTest.java")),
            Files.readString(TOOLKITS.resolve("emmett/account.test.ts")),
            Files.readString(TOOLKITS.resolve("marten/AccountTest.cs")));
    List<String> importing = programs.subList(0, 4); // C# imports a namespace, not names
    assertThat(Files.readString(TOOLKITS.resolve("README.md")))
        .contains(row("lines", programs, program -> program.lines().count()))
        .contains(
            row("names to learn", importing, program -> NAMES.matcher(program).results().count()));
  }

  private static String row(String name, List<String> programs, ToLongFunction<String> count) {
    return programs.stream()
        .map(program -> " " + count.applyAsLong(program) + " |")
        .collect(Collectors.joining("", "| " + name + " |", ""));
  }
}
