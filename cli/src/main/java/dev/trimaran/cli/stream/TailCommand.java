package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.client.streams.ReadResp;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream tail}. */
@Command(
    name = "tail",
    description = {
      "Prints new events as they are appended.",
      "Runs until you press Ctrl-C. With -o json, each event is printed as a separate"
          + " document. If a node fails, reading continues after the last printed event."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran stream tail",
      "  trimaran stream tail order-1 --after -1"
    })
final class TailCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();

  @Parameters(
      paramLabel = "STREAM",
      defaultValue = "$all",
      description = "Name of the stream (default: $all, the events of all streams).")
  String stream = "$all";

  @Option(
      names = "--after",
      paramLabel = "N",
      description =
          "Start after this revision, or after this position if the stream is $all. Use -1 to start"
              + " with the first event (default: only new events).")
  Long after = Long.MIN_VALUE;

  @Option(
      names = "--max-events",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Exit after this many events (default: no limit).")
  long maxEvents = Long.MAX_VALUE;

  @Override
  public void run() {
    // The fields {@code after} and {@code maxEvents} are updated for each event. If the node fails,
    // the read then continues on another node without repeating or skipping events.
    connection
        .connect()
        .execute(client -> {
          if (after == Long.MIN_VALUE) {
            ReadResp.ReadEvent last = Events.first(client.read(Requests.read(stream, -1, true, 1)));
            after = last == null ? -1 : Events.revisionOrPosition(stream, last);
          }
          Iterator<ReadResp> responses =
              client.readWithoutTimeout(Requests.read(stream, after, false, -1));
          while (maxEvents > 0 && responses.hasNext() && !console().out().checkError()) {
            ReadResp response = responses.next();
            if (response.hasEvent()) {
              maxEvents--;
              after = Events.revisionOrPosition(stream, response.getEvent());
              Events.print(output(), response);
            }
          }
          return true;
        });
  }
}
