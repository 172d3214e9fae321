package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.model.Arguments;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.local.ClusterFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran kv put}. */
@Command(
    name = "put",
    description = "Sets the value of a key.",
    footer = {
      "",
      "Examples:",
      "  trimaran kv put hello world",
      "  trimaran kv put config/app < app.json"
    })
public final class PutCommand extends ConsoleCommand {

  @Mixin private final PutOptions options = new PutOptions();
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Override
  public void run() {
    var request = options.request(this::standardInput);
    var response = connection.connect().execute(client -> client.put(request));
    output().result(KvResponses.put(response), out -> KvResponses.printPut(out, response));
  }

  private byte[] standardInput() {
    if (Arguments.looksLikeJson(options.key)) {
      String command = "trimaran kv put KEY " + ClusterFiles.shellQuote(options.key);
      // JSON is a valid key, so this is not an error.
      output().info("using the JSON as the key; to store it as a value, run " + command);
    }
    output().progress("reading VALUE from standard input; press Ctrl-D to finish");
    try {
      return console().in().readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
