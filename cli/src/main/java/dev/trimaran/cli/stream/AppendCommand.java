package dev.trimaran.cli.stream;

import com.google.protobuf.ByteString;
import dev.trimaran.cli.model.Arguments;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.ClusterFiles;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream append}. */
@Command(
    name = "append",
    description = {
      "Appends events to a stream.",
      "By default, appends one event. With --lines, appends one event for each line of standard"
          + " input, and writes all of these events atomically."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran stream append order-1 OrderPlaced '{\"total\": 12}'",
      "  trimaran stream append order-1 ItemAdded --lines < items.jsonl"
    })
final class AppendCommand extends ConsoleCommand {

  @Mixin private final EventOptions connection = new EventOptions();

  @Parameters(
      index = "0",
      paramLabel = "STREAM",
      description = "Name of the stream. It is created if it does not exist.")
  String stream = "";

  @Parameters(index = "1", paramLabel = "TYPE", description = "Event type, such as OrderPlaced.")
  String type = "";

  @Parameters(
      index = "2",
      paramLabel = "DATA",
      arity = "0..1",
      description =
          "Event data, which must be JSON unless --binary is given (default: read from standard"
              + " input).")
  @Nullable String data;

  @Option(
      names = "--expect",
      paramLabel = "WHAT",
      defaultValue = "any",
      description =
          "Append only if the stream is in this state: any (no check), no-stream (the stream does"
              + " not exist), exists, or the revision number of its last event (default: any).")
  String expect = "any";

  @Option(
      names = "--id",
      converter = Converters.Id.class,
      paramLabel = "UUID",
      description = "ID of the event (default: a random UUID).")
  @Nullable UUID id;

  @Option(
      names = "--metadata",
      paramLabel = "JSON",
      description =
          "Metadata of each event, as a JSON object. Its field $subject names the person whose"
              + " data is encrypted (default: no metadata).")
  @Nullable String metadata;

  @Option(names = "--binary", description = "Store the data as binary instead of JSON.")
  boolean binary;

  @Option(names = "--lines", description = "Append one event for each line of standard input.")
  boolean lines;

  @Override
  public void run() {
    if (lines && (data != null || id != null)) {
      throw TrimaranException.usage(
          "--lines cannot be combined with DATA or --id",
          "remove DATA and --id, or remove --lines");
    }
    if (data == null && Arguments.looksLikeJson(type)) {
      throw TrimaranException.usage(
          "the event type or the stream is missing: the second argument is JSON, not a type",
          "trimaran stream append "
              + ClusterFiles.shellQuote(stream)
              + " TYPE "
              + ClusterFiles.shellQuote(type));
    }
    ByteString custom = metadata == null ? ByteString.EMPTY : EventData.metadata(metadata);
    List<AppendReq> messages = new ArrayList<>();
    messages.add(Requests.options(stream, ExpectedVersion.parse(expect)));
    for (ByteString each : bodies()) {
      UUID eventId = id == null ? UUID.randomUUID() : id;
      messages.add(Requests.event(eventId.toString(), type, !binary, each, custom));
    }
    if (messages.size() == 1) {
      throw TrimaranException.invalid(
          "NO_EVENTS",
          "standard input has no events, so nothing was appended to " + stream,
          "check the file or the program that provides the input");
    }
    AppendResp response = connection.connect().executeWrite(client -> client.append(messages));
    if (response.hasWrongExpectedVersion()) {
      throw conflict(response.getWrongExpectedVersion());
    }
    AppendResp.Success success = response.getSuccess();
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("stream", stream);
    result.put("revision", success.hasNoStream() ? -1 : success.getCurrentRevision());
    result.put("position", success.getPosition().getCommitPosition());
    output().result(result, success.getCurrentRevision() + "@" + stream);
  }

  private TrimaranException conflict(AppendResp.WrongExpectedVersion wrong) {
    String actual =
        wrong.hasCurrentNoStream()
            ? "does not exist"
            : "is at revision " + wrong.getCurrentRevision();
    return TrimaranException.wrongState(
        "WRONG_EXPECTED_VERSION",
        "the stream " + stream + " " + actual + ", but --expect is " + expect,
        "read the stream, then try again");
  }

  private List<ByteString> bodies() {
    if (data != null) {
      return List.of(EventData.fromArgument(data, binary));
    }
    output().progress("reading DATA from standard input; press Ctrl-D to finish");
    try {
      return lines
          ? EventData.eachLine(console().in(), binary)
          : List.of(EventData.readAll(console().in(), binary));
    } catch (IOException e) {
      throw TrimaranException.invalid(
          "BAD_TEXT",
          String.valueOf(e.getMessage()),
          "use --binary without --lines to store the input unchanged");
    }
  }
}
