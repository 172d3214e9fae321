package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.operations.connection.events.EventClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that delete a stream. */
abstract sealed class StreamDeleteCommand extends ConsoleCommand {

  @Mixin final EventOptions connection = new EventOptions();

  @Parameters(paramLabel = "STREAM", description = "Name of the stream to delete.")
  String stream = "";

  @Option(
      names = "--expect",
      paramLabel = "WHAT",
      defaultValue = "exists",
      description =
          "Delete only if the stream is in this state: any (no check), no-stream (the stream does"
              + " not exist), exists, or the revision number of its last event (default: exists).")
  String expect = "exists";

  abstract void delete(EventClient client, ExpectedVersion expected);

  @Override
  public void run() {
    ExpectedVersion expected = ExpectedVersion.parse(expect);
    connection
        .connect()
        .executeWrite(client -> {
          delete(client, expected);
          return true;
        });
    output().result(Map.of("stream", stream, "ended", true), "OK");
  }

  /** {@code trimaran stream delete}. */
  @Command(
      name = "delete",
      description = {
        "Soft-deletes a stream by hiding its events.",
        "You can append to the stream again later. New events continue the old revision numbers."
      },
      footer = {"", "Example:", "  trimaran stream delete order-1"})
  static final class Delete extends StreamDeleteCommand {

    @Override
    void delete(EventClient client, ExpectedVersion expected) {
      client.delete(Requests.delete(stream, expected));
    }
  }

  /** {@code trimaran stream tombstone}. */
  @Command(
      name = "tombstone",
      description = {
        "Permanently deletes a stream.",
        "Its events can no longer be read, and its name can never be used again."
      },
      footer = {"", "Example:", "  trimaran stream tombstone order-1"})
  static final class Tombstone extends StreamDeleteCommand {

    @Override
    void delete(EventClient client, ExpectedVersion expected) {
      client.tombstone(Requests.tombstone(stream, expected));
    }
  }
}
