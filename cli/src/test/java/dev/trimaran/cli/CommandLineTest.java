package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.output.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Ordinary input is accepted, and input that would be ignored is rejected. No server is needed. */
class CommandLineTest {

  private static final CommandLine WHOLE = whole();

  private static CommandLine whole() {
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    return new Cli(new Console(InputStream.nullInputStream(), nowhere, nowhere, false))
        .withAllSubcommands();
  }

  private static Stream<CommandSpec> all(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(CommandLineTest::all));
  }

  @Test
  void everySummaryIsAWholeSentence() {
    assertThat(all(WHOLE).map(spec -> spec.usageMessage().description()[0]))
        .allMatch(line -> line.endsWith("."));
  }

  @Test
  void everyDurationAcceptsAUnit() throws Exception {
    var durations =
        all(WHOLE)
            .flatMap(spec -> spec.args().stream())
            .filter(arg -> Set.of("SECONDS", "MS", "TTL").contains(arg.paramLabel()))
            .toList();
    assertThat(durations).hasSizeGreaterThan(40);
    for (var arg : durations) {
      var converter = arg.converters()[0];
      assertThat(converter.convert("2m"))
          .isEqualTo(converter.convert(arg.paramLabel().equals("MS") ? "120000" : "120"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "shutdown, down",
    "start, up",
    "events read, stream",
    "projections, proj",
    "kv set, put",
    "cache put, set",
    "stream rm, delete",
    "kv lease ttl, timetolive",
    "put a b, kv put",
    "lease grant, kv lease",
    "stauts, status",
    "sevrer, server",
    "help subscriptions, sub",
    "kv delete --help, del"
  })
  void suggestsTheSubcommandForASynonym(String line, String meant) {
    Invocation.of(line).assertFails(2, "did you mean " + meant);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alarm list                         | use etcdctl alarm
          cache hset h f v                   | trimaran cache do hset
          --endpoints h:1 kv get k           | options follow the last subcommand
          kv get k --timeout 5x              | not a duration
          cache get k --timeout 0            | not between 1ms and 24h
          kv lease grant 1500ms              | not a whole number of seconds
          kv txn                             | the transaction is empty
          kv put k v --ignore-value          | VALUE would not be stored
          stream append s T --lines          | nothing was appended
          stream append s T {} --metadata 7  | not a JSON object
          stream append s T {} --id 7        | not a UUID
          stream read s --max -1             | 0 or more
          sub replay s g --max 0             | to replay all
          sub create s g --max-retries -1    | negative
          proj run f --db x --workers 0      | from 1 to 64
          fault kill n1 --to n2              | --to does not apply to kill
          fault cut n1 --delay 1s            | --delay does not apply to cut
          up --no-cache --cache-port 1       | disables
          """)
  void inputThatWouldBeIgnoredIsRejected(String line, String message) {
    Invocation.of(line).assertFails(2, message);
  }

  @Test
  void aCommandGroupHasAHelpSubcommand() {
    assertThat(Invocation.of("kv help put").out()).contains("Usage: trimaran kv put");
  }

  @Test
  void aFaultThatChangesNothingIsNotReportedAsInjected(@TempDir Path cluster) throws IOException {
    Files.writeString(
        cluster.resolve("cluster.properties"), "nodes=1\nport-base=2379\ncache-port=6379\n");
    Invocation.of("fault cut n1 --dir " + cluster).assertFails(6, "without --chaos");
    Invocation.of("fault kill n1 --dir " + cluster).assertFails(4, "n1 is not running");
    Files.createFile(cluster.resolve("chaos"));
    Invocation.of("fault cut n1 --dir " + cluster).assertFails(2, "only n1 is selected");
    Invocation.of("fault resume n1 --dir " + cluster).assertFails(4, "n1 is not running");
    Invocation.of("up --no-cache --dir " + cluster).assertFails(4, "with --cache-port 6379");
  }

  @Test
  void badPortsAndDirectoriesAreExplained(@TempDir Path directory) throws IOException {
    Invocation.of("up --nodes 1 --cache-port 70000 --dir " + directory)
        .assertFails(2, "must be from 1 to 65535");
    Invocation.of("up --dir " + Files.createFile(directory.resolve("file")))
        .assertFails(1, "already exists");
  }
}
