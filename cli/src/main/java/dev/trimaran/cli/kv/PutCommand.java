package dev.trimaran.cli.kv;

import dev.trimaran.admin.connection.kv.EtcdCall;
import dev.trimaran.admin.connection.kv.EtcdMessage;
import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.output.ConsoleCommand;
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
    EtcdMessage response =
        connection.connect().execute(EtcdCall.PUT, options.request(this::standardInput));
    output().result(KvResponses.put(response), out -> KvResponses.printPut(out, response));
  }

  private byte[] standardInput() {
    try {
      return console().in().readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
