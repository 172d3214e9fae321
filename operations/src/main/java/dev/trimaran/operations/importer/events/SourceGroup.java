package dev.trimaran.operations.importer.events;

import static dev.trimaran.operations.connection.events.EventClient.identifier;

import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import java.util.Optional;
import java.util.OptionalLong;

/** A persistent subscription in the source, and its translation to the target. */
record SourceGroup(SubscriptionInfo info, GroupConfig config) {

  private static final String ALL = "$all";

  static String id(SubscriptionInfo info) {
    return info.getEventSource() + "::" + info.getGroupName();
  }

  String id() {
    return id(info);
  }

  String parkedStream() {
    return "$persistentsubscription-" + id() + "-parked";
  }

  /** Returns the reason why the group cannot be imported, if there is one. */
  Optional<String> obstacle() {
    String stream = info.getEventSource();
    if (!SystemStreams.isCopied(stream) && !SystemStreams.isLinkStream(stream)) {
      return Optional.of("its stream is not imported");
    }
    return config.addFilter(CreateReq.AllOptions.newBuilder())
        ? Optional.empty()
        : Optional.of("its filter has an unknown form");
  }

  /** Returns the target revision or position of the first event that the group must deliver. */
  long start(Checkpoints checkpoints, StoreClient source) {
    String stream = info.getEventSource();
    if (stream.equals(ALL)) {
      // The source may have acknowledged internal events that were written after the copy ended.
      return checkpoints
          .importedEnd()
          .map(end -> {
            LogPosition handled = lastHandledPosition().filter(end::isAfter).orElse(end);
            return checkpoints.position(handled) + 1;
          })
          .orElse(0L);
    }
    long handled =
        lastHandledRevision()
            .orElseGet(() -> source.last(stream).map(LogEvent::revision).orElse(-1L));
    return (SystemStreams.isLinkStream(stream)
            ? checkpoints.linkRevision(stream, handled)
            : handled)
        + 1;
  }

  /** Returns empty for a group that starts at the end and has no checkpoint. */
  private Optional<LogPosition> lastHandledPosition() {
    OptionalLong resolved = config.resolvedStart();
    return LogPosition.parse(info.getLastCheckpointedEventPosition())
        .or(() ->
            resolved.isPresent()
                ? Optional.of(LogPosition.of(resolved.getAsLong()))
                : LogPosition.parse(info.getStartFrom()).map(LogPosition::previous));
  }

  /** Returns empty for a group that starts at the end and has no checkpoint. */
  private OptionalLong lastHandledRevision() {
    OptionalLong checkpoint = number(info.getLastCheckpointedEventPosition());
    if (checkpoint.isPresent()) {
      return checkpoint;
    }
    OptionalLong start =
        config.resolvedStart().isPresent() ? config.resolvedStart() : number(info.getStartFrom());
    return start.isPresent() ? OptionalLong.of(start.getAsLong() - 1) : start;
  }

  /** Parses a revision, or the commit position of a position. */
  static OptionalLong number(String text) {
    return LogPosition.parse(text).stream().mapToLong(LogPosition::commit).findFirst();
  }

  /** Returns the options that create the group in the target. */
  CreateReq.Options options(long start) {
    var options =
        CreateReq.Options.newBuilder()
            .setGroupName(info.getGroupName())
            .setSettings(settings(info));
    if (info.getEventSource().equals(ALL)) {
      options
          .getAllBuilder()
          .getPositionBuilder()
          .setCommitPosition(start)
          .setPreparePosition(start);
      config.addFilter(options.getAllBuilder());
    } else {
      options
          .getStreamBuilder()
          .setStreamIdentifier(identifier(info.getEventSource()))
          .setRevision(start);
    }
    return options.build();
  }

  /**
   * Returns a group's settings, within the ranges that the target stores. KurrentDB accepts smaller
   * values, and may report an unlimited duration as a negative number.
   */
  static CreateReq.Settings settings(SubscriptionInfo info) {
    return CreateReq.Settings.newBuilder()
        .setResolveLinks(info.getResolveLinkTos())
        .setExtraStatistics(info.getExtraStatistics())
        .setMessageTimeoutMs(Math.max(0, info.getMessageTimeoutMilliseconds()))
        .setMaxRetryCount(info.getMaxRetryCount())
        .setLiveBufferSize(Math.max(1, info.getLiveBufferSize()))
        .setHistoryBufferSize(info.getBufferSize())
        .setReadBatchSize(info.getReadBatchSize())
        .setCheckpointAfterMs(Math.max(0, info.getCheckPointAfterMilliseconds()))
        .setMinCheckpointCount(info.getMinCheckPointCount())
        .setMaxCheckpointCount(Math.max(1, info.getMaxCheckPointCount()))
        .setMaxSubscriberCount(info.getMaxSubscriberCount())
        .setConsumerStrategy(info.getNamedConsumerStrategy())
        .build();
  }
}
