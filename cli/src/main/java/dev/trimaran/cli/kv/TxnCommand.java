package dev.trimaran.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.TextInput;
import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.etcd.TxnRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran kv txn}. */
@Command(
    name = "txn",
    description = {
      "Runs an atomic if-then-else transaction.",
      "If all comparisons are true, the --then operations run. Otherwise, the --else"
          + " operations run. A comparison tests mod, create, version, value or lease with =,"
          + " !=, < or >. Double-quoted words support backslash escapes. Single-quoted words"
          + " and JSON are taken literally.",
      "Without --if, --then and --else, the transaction is read from standard input in etcdctl's"
          + " format: the comparisons, the success operations and the failure operations, with an"
          + " empty line after each section."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran kv txn --if 'mod(\"lock\") = \"0\"' --then 'put lock me'",
      "  trimaran kv txn --interactive"
    })
public final class TxnCommand extends ConsoleCommand {

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--if",
      paramLabel = "COMPARE",
      description =
          "Comparison to evaluate, such as 'mod(\"key\") = \"0\"'. This option can be repeated.")
  List<String> compares = new ArrayList<>();

  @Option(
      names = "--then",
      paramLabel = "OPERATION",
      description =
          "Operation to run if all comparisons are true, such as 'put key value'. This option can"
              + " be repeated.")
  List<String> success = new ArrayList<>();

  @Option(
      names = "--else",
      paramLabel = "OPERATION",
      description =
          "Operation to run if any comparison is false, such as 'get key'. This option can be"
              + " repeated.")
  List<String> failure = new ArrayList<>();

  @Option(
      names = {"-i", "--interactive"},
      description = "Prompt for each section when reading from standard input.")
  boolean interactive;

  @Override
  public void run() {
    if (compares.isEmpty() && success.isEmpty() && failure.isEmpty()) {
      readStandardInput();
    }
    if (compares.isEmpty() && success.isEmpty() && failure.isEmpty()) {
      throw TrimaranException.invalid(
          "BAD_TXN",
          "the transaction is empty: standard input has no comparison and no operation",
          "specify --if, --then and --else, or check the input");
    }
    TxnRequest request =
        TxnRequest.newBuilder()
            .addAllCompare(compares.stream().map(TxnText::compare).toList())
            .addAllSuccess(success.stream().map(TxnText::operation).toList())
            .addAllFailure(failure.stream().map(TxnText::operation).toList())
            .build();
    boolean needsLeader =
        Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
            .anyMatch(operation -> !operation.getRequestRange().getSerializable());
    var response = connection.connect().execute(needsLeader, client -> client.txn(request));
    output().result(KvResponses.txn(response), out -> KvResponses.printTxn(out, response));
  }

  private void readStandardInput() {
    output().progress("reading the transaction from standard input; press Ctrl-D to finish");
    try {
      // A user who types the transaction ends it with an empty line, not with the end of the input.
      Iterator<String> lines =
          interactive
              ? new BufferedReader(new InputStreamReader(console().in(), UTF_8.newDecoder()))
                  .lines()
                  .iterator()
              : TextInput.lines(console().in(), "standard input").iterator();
      readSection(lines, "compares:", compares);
      readSection(lines, "success requests (get, put, del):", success);
      readSection(lines, "failure requests (get, put, del):", failure);
      if (!interactive && lines.hasNext()) {
        throw TrimaranException.invalid(
            "BAD_TXN",
            "standard input continues after the transaction's third section",
            "put exactly one empty line after the comparisons and after the success operations");
      }
    } catch (IOException e) {
      throw TrimaranException.invalid("BAD_TEXT", String.valueOf(e.getMessage()), "");
    } catch (UncheckedIOException e) {
      throw TrimaranException.invalid(
          "BAD_TEXT",
          "standard input cannot be read as UTF-8: " + e.getCause(),
          "enter the text as UTF-8");
    }
  }

  private void readSection(Iterator<String> lines, String title, List<String> into) {
    if (interactive) {
      console().err().println(title);
    }
    String line;
    while (lines.hasNext() && !(line = lines.next()).isBlank()) {
      into.add(line);
    }
  }
}
