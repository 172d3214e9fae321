package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.etcd.RangeResponse;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran kv get}. */
@Command(
    name = "get",
    description = {
      "Reads a key or a range of keys.",
      "Prints each key on one line and its value on the next line."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran kv get hello",
      "  trimaran kv get config/ --prefix --keys-only"
    })
public final class GetCommand extends ConsoleCommand {

  @Mixin private final GetOptions options = new GetOptions();
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--print-value-only", description = "Print only the values.")
  boolean valuesOnly;

  @Override
  public void run() {
    var request = options.request();
    RangeResponse response =
        connection.connect().execute(!options.serializable, client -> client.range(request));
    if (options.range.isOneKey() && response.getCount() == 0 && !options.countOnly) {
      String key = String.valueOf(options.range.key);
      String hint =
          key.matches("(?s).*[/:.*]") ? "to read all keys with a prefix, add --prefix" : "";
      throw TrimaranException.wrongState("NOT_FOUND", "there is no key " + key, hint);
    }
    output().result(KvResponses.read(response), out -> print(out, response));
  }

  private void print(PrintStream out, RangeResponse response) {
    if (options.countOnly) {
      out.println(response.getCount());
    } else if (options.keysOnly) {
      response.getKvsList().forEach(kv -> Kvs.printLine(out, kv.getKey()));
    } else if (valuesOnly) {
      response.getKvsList().forEach(kv -> Kvs.printLine(out, kv.getValue()));
    } else {
      KvResponses.printRead(out, response);
    }
  }
}
