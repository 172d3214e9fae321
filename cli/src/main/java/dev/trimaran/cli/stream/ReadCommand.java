package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.operations.connection.events.EventClient;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream read}. */
@Command(
    name = "read",
    description = {
      "Prints the events of a stream.",
      "With -o json, each event is printed as a separate document. If a node fails,"
          + " reading continues after the last printed event."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran stream read order-1",
      "  trimaran stream read '$all' --backwards --max 10"
    })
final class ReadCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final PostgresOption postgres = new PostgresOption();

  @Parameters(
      paramLabel = "STREAM",
      description = "Name of the stream, or $all for the events of all streams.")
  String stream = "";

  @Option(
      names = "--from",
      paramLabel = "N",
      defaultValue = "-1",
      description =
          "Where to start reading: a revision (an event number within the stream), or a log"
              + " position if STREAM is $all (default: the first event, or the last event with"
              + " --backwards).")
  long from = -1;

  @Option(
      names = "--backwards",
      description =
          "Read from newer to older events. For $all, the event at the --from position is"
              + " excluded.")
  boolean backwards;

  @Option(
      names = "--max",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Maximum number of events to print (default: all).")
  @Nullable Long max;

  /** Whether a backward read has printed the first event of the stream. */
  private boolean isAtStart;

  @Override
  public void run() {
    if (postgres.isSet()) {
      if (!postgres.call(this::printFrom)) {
        throw Events.streamNotFound(stream);
      }
      return;
    }
    while (true) {
      long before = from;
      try {
        connection.connect().execute(this::printFromNode);
        return;
      } catch (TrimaranException.OutcomeUnknown e) {
        // With --max, each request has a timeout, which must not end a read that is advancing.
        if (from == before) {
          throw e;
        }
      }
    }
  }

  private boolean printFromNode(EventClient client) {
    Iterator<ReadResp> responses = Requests.read(client, stream, from, backwards, max);
    while (!isAtStart && responses.hasNext() && !console().out().checkError()) {
      print(responses.next());
    }
    return true;
  }

  /** Returns false if the stream does not exist. */
  private boolean printFrom(EventLog log) {
    boolean isAll = stream.equals(Requests.ALL);
    Read read = isAll ? Read.matching(EventQuery.ALL) : Read.stream(stream);
    read = backwards ? read.backwards() : read;
    long next = from < 0 ? read.from() : from - (isAll && backwards ? 1 : 0);
    long remaining = max == null ? Long.MAX_VALUE : max;
    while (next >= 0 && remaining > 0 && !console().out().checkError()) {
      Page page = log.read(read.from(next).atMost((int) Math.min(remaining, Read.MAX_EVENTS)));
      page.events().forEach(event -> Events.print(output(), event));
      if (page.end()) {
        return isAll || page.last() != Page.NONE;
      }
      remaining -= page.events().size();
      next = page.next();
    }
    return true;
  }

  private void print(ReadResp response) {
    if (response.hasStreamNotFound()) {
      throw Events.streamNotFound(stream);
    }
    if (response.hasEvent()) {
      Events.print(output(), response);
      advance(Events.revisionOrPosition(stream, response.getEvent()));
    }
  }

  /**
   * Moves the starting point of the read past an event that has been printed. If the node fails,
   * the read then continues on another node without repeating events.
   */
  private void advance(long printed) {
    if (backwards) {
      from = stream.equals(Requests.ALL) ? printed : printed - 1;
      isAtStart = from < 0;
    } else {
      from = printed + 1;
    }
    max = max == null ? null : max - 1;
  }
}
