package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran kv del}. */
@Command(
    name = "del",
    description = "Deletes keys and prints how many were deleted.",
    footer = {"", "Examples:", "  trimaran kv del hello", "  trimaran kv del config/ --prefix"})
public final class DelCommand extends ConsoleCommand {

  @Mixin private final DelOptions options = new DelOptions();
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Override
  public void run() {
    var request = options.request();
    var response = connection.connect().execute(client -> client.delete(request));
    output().result(KvResponses.deleted(response), out -> KvResponses.printDeleted(out, response));
  }
}
