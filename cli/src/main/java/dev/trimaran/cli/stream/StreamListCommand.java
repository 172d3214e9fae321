package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.operations.connection.events.EventClient;
import dev.trimaran.operations.importer.events.PostgresStreams;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran stream list}. */
@Command(
    name = "list",
    description = "Lists the names of streams in order of creation.",
    footer = {"", "Example:", "  trimaran stream list --max 20"})
final class StreamListCommand extends ConsoleCommand {

  private static final String STREAMS = "$streams";

  @Mixin private final EventOptions connection = new EventOptions();
  @Mixin private final PostgresOption postgres = new PostgresOption();

  @Option(
      names = "--max",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Maximum number of streams to list (default: all).")
  long max = Long.MAX_VALUE;

  @Option(names = "--system", description = "Include system streams, whose names start with $.")
  boolean system;

  /** The revision of $streams at which the list continues, if a node fails. */
  private long from = -1;

  @Override
  public void run() {
    output().list("streams", this::list);
  }

  private void list(Predicate<String> print) {
    if (postgres.isSet()) {
      PostgresStreams.list(postgres.source(), system, max, print);
    } else {
      connection.connect().execute(client -> list(client, print));
    }
  }

  private boolean list(EventClient client, Predicate<String> print) {
    Iterator<ReadResp> responses = Requests.read(client, STREAMS, from, false, null);
    while (max > 0 && responses.hasNext()) {
      ReadResp response = responses.next();
      if (response.hasEvent()) {
        String name = name(response.getEvent());
        boolean wanted = system || !name.startsWith("$");
        if (wanted && (response.getEvent().hasEvent() || isLive(client, name))) {
          max = print.test(name) ? max - 1 : 0;
        }
        from = Events.revisionOrPosition(STREAMS, response.getEvent()) + 1;
      }
    }
    return true;
  }

  /**
   * Extracts a stream's name from its entry in the $streams system stream. The entry is a link to
   * the stream's first event and has the form {@code 0@name}, so it contains the name even if that
   * event has been deleted.
   */
  private static String name(ReadResp.ReadEvent first) {
    String link = first.getLink().getData().toStringUtf8();
    return link.substring(link.indexOf('@') + 1);
  }

  /**
   * Returns whether the stream still has readable events. The caller needs this check only for a
   * stream whose first event has been deleted.
   */
  private static boolean isLive(EventClient client, String name) {
    try {
      return Events.first(client.read(Requests.read(name, -1, true, 1))) != null;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
        return false; // The stream has been permanently deleted.
      }
      throw e;
    }
  }
}
