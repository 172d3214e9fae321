package dev.trimaran.cli.stream;

import static dev.trimaran.operations.connection.events.EventClient.identifier;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.persistent.DeleteReq;
import dev.trimaran.events.client.persistent.GetInfoReq;
import dev.trimaran.events.client.persistent.ReplayParkedReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.operations.connection.events.EventClient;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of the subcommands that operate on one consumer group. */
abstract sealed class GroupCommand extends ConsoleCommand {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  @Mixin final EventOptions connection = new EventOptions();

  @Parameters(
      index = "0",
      paramLabel = "STREAM",
      description = "Stream that the consumer group subscribes to, or $all.")
  String stream = "";

  @Parameters(index = "1", paramLabel = "GROUP", description = "Name of the consumer group.")
  String group = "";

  /**
   * Returns the name of the stream that holds links to the group's parked messages, oldest first. A
   * message is parked when the consumers have failed to process it.
   */
  String parkedStream() {
    return "$persistentsubscription-" + stream + "::" + group + "-parked";
  }

  /** {@code trimaran sub delete}. */
  @Command(
      name = "delete",
      description = "Deletes a consumer group and disconnects its consumers.",
      footer = {"", "Example:", "  trimaran sub delete orders billing"})
  static final class Delete extends GroupCommand {

    @Override
    public void run() {
      var options = DeleteReq.Options.newBuilder().setGroupName(group);
      if (stream.equals(Requests.ALL)) {
        options.setAll(EMPTY);
      } else {
        options.setStreamIdentifier(identifier(stream));
      }
      DeleteReq request = DeleteReq.newBuilder().setOptions(options).build();
      var _ = connection.connect().executeOnLeader(client -> client.groups().delete(request));
      output().result(Map.of("stream", stream, "group", group, "deleted", true), "OK");
    }
  }

  /** {@code trimaran sub parked}. */
  @Command(
      name = "parked",
      description = {
        "Prints the parked messages of a consumer group, oldest first.",
        "A message is parked (set aside) when the consumers have failed to process it."
      },
      footer = {"", "Example:", "  trimaran sub parked orders billing --max 10"})
  static final class Parked extends GroupCommand {

    @Option(
        names = "--max",
        converter = Converters.Count.class,
        paramLabel = "N",
        description = "Maximum number of messages to print (default: all).")
    @Nullable Long max;

    /**
     * Fails if the group does not exist. Without this check, a missing group would look like a
     * group that has no parked messages.
     */
    private void requireGroup(EventClient client) {
      var options = GetInfoReq.Options.newBuilder().setGroupName(group);
      if (stream.equals(Requests.ALL)) {
        options.setAll(EMPTY);
      } else {
        options.setStreamIdentifier(identifier(stream));
      }
      var _ = client.groups().getInfo(GetInfoReq.newBuilder().setOptions(options).build());
    }

    @Override
    public void run() {
      connection
          .connect()
          .executeOnLeader(client -> {
            requireGroup(client);
            Iterator<ReadResp> responses = Requests.read(client, parkedStream(), -1, false, max);
            while (responses.hasNext()) {
              ReadResp response = responses.next();
              if (response.hasEvent()) {
                Events.print(output(), response);
              }
            }
            return true;
          });
    }
  }

  /** {@code trimaran sub replay}. */
  @Command(
      name = "replay",
      description =
          "Redelivers the parked messages of a consumer group, which its consumers failed to"
              + " process earlier.",
      footer = {"", "Example:", "  trimaran sub replay orders billing"})
  static final class Replay extends GroupCommand {

    @Option(
        names = "--max",
        converter = Converters.Count.class,
        paramLabel = "N",
        description = "Maximum number of messages to redeliver, oldest first (default: all).")
    @Nullable Long max;

    @Override
    public void run() {
      if (max != null && (max < 1 || max > Integer.MAX_VALUE)) {
        throw TrimaranException.usage(
            "--max is " + max + ", but must be from 1 to " + Integer.MAX_VALUE,
            "omit --max to replay all parked messages");
      }
      var options = ReplayParkedReq.Options.newBuilder().setGroupName(group);
      if (stream.equals(Requests.ALL)) {
        options.setAll(EMPTY);
      } else {
        options.setStreamIdentifier(identifier(stream));
      }
      var _ =
          connection
              .connect()
              .executeOnLeader(client -> {
                if (max == null) {
                  options.setNoLimit(EMPTY);
                } else {
                  options.setStopAt(first(client) + max);
                }
                return client
                    .groups()
                    .replayParked(ReplayParkedReq.newBuilder().setOptions(options).build());
              });
      output().result(Map.of("stream", stream, "group", group, "replayed", true), "OK");
    }

    /**
     * Returns the revision of the oldest parked message. A replay request specifies a revision to
     * stop at rather than a count, so the caller adds {@code --max} to this revision.
     */
    private long first(EventClient client) {
      ReadResp.ReadEvent read =
          Events.first(client.read(Requests.read(parkedStream(), -1, false, 1)));
      return read == null ? 0 : Events.revisionOrPosition(parkedStream(), read);
    }
  }
}
