package dev.trimaran.cli.kv;

import dev.trimaran.admin.connection.kv.EtcdCall;
import dev.trimaran.admin.connection.kv.EtcdMessage;
import dev.trimaran.base.file.TextInput;
import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
    EtcdMessage request =
        new EtcdMessage()
            .with("compare", compares.stream().map(TxnText::compare).toList())
            .with("success", success.stream().map(TxnText::operation).toList())
            .with("failure", failure.stream().map(TxnText::operation).toList());
    EtcdMessage response = connection.connect().execute(EtcdCall.TXN, request);
    output().result(KvResponses.txn(response), out -> KvResponses.printTxn(out, response));
  }

  private void readStandardInput() {
    output().progress("reading the transaction from standard input; press Ctrl-D to finish");
    TextInput reader = new TextInput(console().in(), "standard input");
    try {
      readSection(reader, "compares:", compares);
      readSection(reader, "success requests (get, put, del):", success);
      readSection(reader, "failure requests (get, put, del):", failure);
    } catch (IOException e) {
      throw TrimaranException.invalid("BAD_TEXT", String.valueOf(e.getMessage()), "");
    }
  }

  private void readSection(TextInput reader, String title, List<String> into) throws IOException {
    if (interactive) {
      console().err().println(title);
    }
    String line;
    while ((line = reader.readLine()) != null && !line.isBlank()) {
      into.add(line);
    }
  }
}
