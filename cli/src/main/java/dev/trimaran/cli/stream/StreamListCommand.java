package dev.trimaran.cli.stream;

import dev.trimaran.admin.connection.events.EventClient;
import dev.trimaran.admin.migration.events.PostgresStreams;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.client.streams.ReadResp;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran stream list}. */
@Command(
    name = "list",
    description = "Lists the names of streams in order of creation.",
    footer = {"", "Example:", "  trimaran stream list --max 20"})
final class StreamListCommand extends ConsoleCommand {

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

  @Override
  public void run() {
    List<String> names =
        postgres.isSet()
            ? PostgresStreams.names(postgres.source(), system, max)
            : connection.connect().execute(this::names);
    output().result(Map.of("streams", names), out -> names.forEach(out::println));
  }

  private List<String> names(EventClient client) {
    List<String> names = new ArrayList<>();
    Iterator<ReadResp> responses = Requests.read(client, "$streams", -1, false, null);
    while (responses.hasNext() && names.size() < max) {
      ReadResp response = responses.next();
      if (response.hasEvent()) {
        String name = name(response.getEvent());
        boolean wanted = system || !name.startsWith("$");
        if (wanted && (response.getEvent().hasEvent() || isLive(client, name))) {
          names.add(name);
        }
      }
    }
    return names;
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
