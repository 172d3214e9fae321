package dev.trimaran.cli.stream;

import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.operations.connection.events.EventClient;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream info}. */
@Command(
    name = "info",
    description = "Shows a stream's first and last revisions and its metadata.",
    footer = {"", "Example:", "  trimaran stream info order-1"})
final class InfoCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();

  @Parameters(paramLabel = "STREAM", description = "Name of the stream.")
  String stream = "";

  @Override
  public void run() {
    Map<String, Object> info = connection.connect().execute(this::info);
    output().result(info, out -> info.forEach((name, value) -> out.println(name + "  " + value)));
  }

  private Map<String, Object> info(EventClient client) {
    Map<String, Object> info = new LinkedHashMap<>();
    info.put("stream", stream);
    describeEvent(client, stream, false, info, "first");
    describeEvent(client, stream, true, info, "last");
    Iterator<ReadResp> metadata = client.read(Requests.read("$$" + stream, -1, true, 1));
    while (metadata.hasNext()) {
      ReadResp response = metadata.next();
      if (response.hasEvent()) {
        info.put("metadata", Events.recordedEvent(response).getData().toStringUtf8());
      }
    }
    return info;
  }

  private static void describeEvent(
      EventClient client, String stream, boolean backwards, Map<String, Object> info, String name) {
    Iterator<ReadResp> responses = client.read(Requests.read(stream, -1, backwards, 1));
    while (responses.hasNext()) {
      ReadResp response = responses.next();
      if (response.hasStreamNotFound()) {
        throw Events.streamNotFound(stream);
      }
      if (response.hasEvent()) {
        Map<String, Object> event = Events.data(Events.recordedEvent(response));
        info.put(name + "_revision", event.getOrDefault("revision", ""));
        info.put(name + "_position", event.getOrDefault("position", ""));
        info.put(name + "_created", event.getOrDefault("created", ""));
      }
    }
  }
}
