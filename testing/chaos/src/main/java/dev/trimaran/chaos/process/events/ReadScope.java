package dev.trimaran.chaos.process.events;

import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;

/**
 * The part of the event log to read. A scope covers all events, the streams whose names start with
 * a prefix, or a single stream.
 *
 * @param name the name used in reports
 * @param kind which of these three parts to read
 * @param nameOrPrefix the stream name or prefix; unused if all events are read
 */
record ReadScope(String name, Kind kind, String nameOrPrefix) {

  /** The kinds of scope. */
  enum Kind {
    ALL,
    PREFIX,
    STREAM
  }

  private static final Empty EMPTY = Empty.getDefaultInstance();
  private static final int FILTER_WINDOW_EVENTS = 32;

  /** Returns whether the events of {@code stream} are in this scope. */
  boolean includes(String stream) {
    return switch (kind) {
      case ALL -> true;
      case PREFIX -> stream.startsWith(nameOrPrefix);
      case STREAM -> stream.equals(nameOrPrefix);
    };
  }

  /**
   * Returns a request that subscribes to the events after the given position or revision. If {@code
   * after} is -1, the subscription begins with the first event.
   */
  ReadReq subscribeRequest(long after) {
    return request(
        options(after).setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance()));
  }

  /** Returns a request that reads all existing events in this scope. */
  ReadReq readAllRequest() {
    return request(options(-1).setCount(Long.MAX_VALUE));
  }

  private static ReadReq request(ReadReq.Options.Builder options) {
    return ReadReq.newBuilder()
        .setOptions(options.setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(EMPTY)))
        .build();
  }

  private ReadReq.Options.Builder options(long after) {
    ReadReq.Options.Builder options = ReadReq.Options.newBuilder();
    if (kind == Kind.PREFIX) {
      options.setFilter(
          ReadReq.Options.FilterOptions.newBuilder()
              .setStreamIdentifier(
                  ReadReq.Options.FilterOptions.Expression.newBuilder().addPrefix(nameOrPrefix))
              .setMax(FILTER_WINDOW_EVENTS)
              .setCheckpointIntervalMultiplier(1));
    } else {
      options.setNoFilter(EMPTY);
    }
    if (kind == Kind.STREAM) {
      var from =
          ReadReq.Options.StreamOptions.newBuilder()
              .setStreamIdentifier(Appender.streamIdentifier(nameOrPrefix));
      return options.setStream(after < 0 ? from.setStart(EMPTY) : from.setRevision(after));
    }
    var from = ReadReq.Options.AllOptions.newBuilder();
    return options.setAll(
        after < 0
            ? from.setStart(EMPTY)
            : from.setPosition(
                ReadReq.Options.Position.newBuilder()
                    .setCommitPosition(after)
                    .setPreparePosition(after)));
  }

  /**
   * Returns the position or revision from which a subscription should resume after receiving {@code
   * message}. If the message is neither an event nor a checkpoint, returns {@code before}, which is
   * the previous resume point.
   */
  long after(ReadResp message, long before) {
    if (message.hasCheckpoint()) {
      return message.getCheckpoint().getCommitPosition();
    }
    if (!message.hasEvent()) {
      return before;
    }
    return kind == Kind.STREAM
        ? message.getEvent().getEvent().getStreamRevision()
        : message.getEvent().getCommitPosition();
  }
}
