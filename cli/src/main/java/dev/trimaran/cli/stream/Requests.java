package dev.trimaran.cli.stream;

import static dev.trimaran.operations.connection.events.EventClient.identifier;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.operations.connection.events.EventClient;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Builds protocol requests from command-line arguments. */
final class Requests {

  private static final Empty EMPTY = Empty.getDefaultInstance();
  static final String ALL = "$all";

  private Requests() {}

  /**
   * Builds a request to read a stream or {@code $all}.
   *
   * @param from the revision or position to start at. The event there is included, except when
   *     reading {@code $all} backwards. The value -1 means the start of the stream, or its end when
   *     reading backwards
   * @param count the maximum number of events, or -1 to subscribe to the events after {@code from}
   */
  static ReadReq read(String stream, long from, boolean backwards, long count) {
    var options =
        ReadReq.Options.newBuilder()
            .setReadDirection(
                backwards
                    ? ReadReq.Options.ReadDirection.Backwards
                    : ReadReq.Options.ReadDirection.Forwards)
            .setResolveLinks(true)
            .setNoFilter(EMPTY)
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY))
            .setControlOption(ReadReq.Options.ControlOption.newBuilder().setCompatibility(1));
    if (count < 0) {
      options.setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance());
    } else {
      options.setCount(count);
    }
    if (stream.equals(ALL)) {
      options.setAll(all(from, backwards));
    } else {
      options.setStream(stream(stream, from, backwards));
    }
    return ReadReq.newBuilder().setOptions(options).build();
  }

  private static ReadReq.Options.AllOptions all(long from, boolean backwards) {
    var all = ReadReq.Options.AllOptions.newBuilder();
    if (from >= 0) {
      all.setPosition(
          ReadReq.Options.Position.newBuilder().setCommitPosition(from).setPreparePosition(from));
    } else if (backwards) {
      all.setEnd(EMPTY);
    } else {
      all.setStart(EMPTY);
    }
    return all.build();
  }

  private static ReadReq.Options.StreamOptions stream(String name, long from, boolean backwards) {
    var stream = ReadReq.Options.StreamOptions.newBuilder().setStreamIdentifier(identifier(name));
    if (from >= 0) {
      stream.setRevision(from);
    } else if (backwards) {
      stream.setEnd(EMPTY);
    } else {
      stream.setStart(EMPTY);
    }
    return stream.build();
  }

  static AppendReq options(String stream, ExpectedVersion expected) {
    var options = AppendReq.Options.newBuilder().setStreamIdentifier(identifier(stream));
    switch (expected.kind()) {
      case ANY -> options.setAny(EMPTY);
      case NO_STREAM -> options.setNoStream(EMPTY);
      case EXISTS -> options.setStreamExists(EMPTY);
      case EXACTLY -> options.setRevision(expected.revision());
    }
    return AppendReq.newBuilder().setOptions(options).build();
  }

  static AppendReq event(
      String id, String type, boolean json, ByteString data, ByteString metadata) {
    return AppendReq.newBuilder()
        .setProposedMessage(
            AppendReq.ProposedMessage.newBuilder()
                .setId(UUID.newBuilder().setString(id))
                .putMetadata("type", type)
                .putMetadata("content-type", json ? "application/json" : "application/octet-stream")
                .setCustomMetadata(metadata)
                .setData(data))
        .build();
  }

  static DeleteReq delete(String stream, ExpectedVersion expected) {
    var options = DeleteReq.Options.newBuilder().setStreamIdentifier(identifier(stream));
    switch (expected.kind()) {
      case ANY -> options.setAny(EMPTY);
      case NO_STREAM -> options.setNoStream(EMPTY);
      case EXISTS -> options.setStreamExists(EMPTY);
      case EXACTLY -> options.setRevision(expected.revision());
    }
    return DeleteReq.newBuilder().setOptions(options).build();
  }

  static TombstoneReq tombstone(String stream, ExpectedVersion expected) {
    var options = TombstoneReq.Options.newBuilder().setStreamIdentifier(identifier(stream));
    switch (expected.kind()) {
      case ANY -> options.setAny(EMPTY);
      case NO_STREAM -> options.setNoStream(EMPTY);
      case EXISTS -> options.setStreamExists(EMPTY);
      case EXACTLY -> options.setRevision(expected.revision());
    }
    return TombstoneReq.newBuilder().setOptions(options).build();
  }

  /**
   * Reads the events of a stream. If {@code max} is given, the read must finish within the request
   * timeout.
   *
   * @param max the maximum number of events, or null for all events
   */
  static Iterator<ReadResp> read(
      EventClient client, String stream, long from, boolean backwards, @Nullable Long max) {
    return max == null
        ? client.readWithoutTimeout(read(stream, from, backwards, Long.MAX_VALUE))
        : client.read(read(stream, from, backwards, Math.max(0, max)));
  }
}
