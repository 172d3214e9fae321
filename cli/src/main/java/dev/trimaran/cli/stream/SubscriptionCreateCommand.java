package dev.trimaran.cli.stream;

import static dev.trimaran.operations.connection.events.EventClient.identifier;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.operations.connection.events.GroupSettings;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran sub create}. */
@Command(
    name = "create",
    description = "Creates a consumer group for a stream.",
    footer = {"", "Example:", "  trimaran sub create orders billing --from start"})
final class SubscriptionCreateCommand extends ConsoleCommand {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  @Mixin private final EventOptions connection = new EventOptions();

  @Parameters(
      index = "0",
      paramLabel = "STREAM",
      description = "Stream to subscribe to, or $all for the events of all streams.")
  String stream = "";

  @Parameters(index = "1", paramLabel = "GROUP", description = "Name of the new consumer group.")
  String group = "";

  @Option(
      names = "--from",
      paramLabel = "WHERE",
      defaultValue = "end",
      description =
          "Where the group starts reading: start, end or a revision number (default: end). For"
              + " $all, the number is a log position.")
  String from = "end";

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      defaultValue = "RoundRobin",
      description =
          "Strategy for distributing events among the consumers: RoundRobin, DispatchToSingle,"
              + " Pinned or PinnedByCorrelation (default: RoundRobin).")
  String strategy = "RoundRobin";

  @Option(
      names = "--message-timeout",
      converter = Converters.Timeout.class,
      paramLabel = "SECONDS",
      defaultValue = "30",
      description =
          "Time after which an unacknowledged message is redelivered, in seconds (default: 30).")
  Duration messageTimeout = Duration.ofSeconds(30);

  @Option(
      names = "--max-retries",
      paramLabel = "N",
      defaultValue = "10",
      description =
          "Number of retries after which a message is parked, that is, set aside until you run"
              + " trimaran sub replay (default: 10).")
  int retries = 10;

  @Option(
      names = "--resolve-links",
      description =
          "If the stream contains links to events in other streams, as $ce-<category> does, deliver"
              + " the linked events instead of the links.")
  boolean resolveLinks;

  @Override
  public void run() {
    if (retries < 0) {
      throw TrimaranException.usage(
          "--max-retries is negative", "specify 0 or more, such as --max-retries 10");
    }
    CreateReq request = request();
    var _ = connection.connect().executeOnLeader(client -> client.groups().create(request));
    output().result(Map.of("stream", stream, "group", group, "created", true), "OK");
  }

  private CreateReq request() {
    var options = CreateReq.Options.newBuilder().setGroupName(group).setSettings(settings());
    if (stream.equals(Requests.ALL)) {
      options.setAll(all());
    } else {
      options.setStreamIdentifier(identifier(stream)).setStream(stream());
    }
    return CreateReq.newBuilder().setOptions(options).build();
  }

  private CreateReq.Settings settings() {
    return GroupSettings.DEFAULT.toBuilder()
        .setMessageTimeoutMs((int) messageTimeout.toMillis())
        .setMaxRetryCount(retries)
        .setResolveLinks(resolveLinks)
        .setConsumerStrategy(strategy)
        .build();
  }

  private CreateReq.StreamOptions stream() {
    var options = CreateReq.StreamOptions.newBuilder().setStreamIdentifier(identifier(stream));
    switch (from) {
      case "start" -> options.setStart(EMPTY);
      case "end" -> options.setEnd(EMPTY);
      default -> options.setRevision(number());
    }
    return options.build();
  }

  private CreateReq.AllOptions all() {
    var options = CreateReq.AllOptions.newBuilder().setNoFilter(EMPTY);
    switch (from) {
      case "start" -> options.setStart(EMPTY);
      case "end" -> options.setEnd(EMPTY);
      default ->
          options.setPosition(
              CreateReq.Position.newBuilder()
                  .setCommitPosition(number())
                  .setPreparePosition(number()));
    }
    return options.build();
  }

  private long number() {
    return Converters.count(from)
        .orElseThrow(() ->
            TrimaranException.usage(
                "--from must be start, end or a number of 0 or more, not '" + from + "'",
                "use --from start to deliver all existing events"));
  }
}
