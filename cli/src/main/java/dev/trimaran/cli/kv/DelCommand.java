package dev.trimaran.cli.kv;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.kv.EtcdCall;
import dev.trimaran.client.kv.EtcdMessage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran kv del}. */
@Command(
    name = "del",
    description = "Deletes keys and prints how many were deleted.",
    footer = {"", "Examples:", "  trimaran kv del hello", "  trimaran kv del config/ --prefix"})
public final class DelCommand implements Runnable {

  private final Console console;

  @Mixin private final DelOptions options = new DelOptions();
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  public DelCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    EtcdMessage response = connection.connect().execute(EtcdCall.DELETE, options.request());
    output
        .on(console)
        .result(KvResponses.deleted(response), out -> KvResponses.printDeleted(out, response));
  }
}
