package dev.trimaran.events.node.api.group;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.persistent.SubscriptionInfo.Measurement;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.group.GroupSettings;
import dev.trimaran.events.core.group.GroupStatistics;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.group.GroupConsumer;
import dev.trimaran.events.node.group.GroupInfo;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.model.Ticks;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;

/** Converts consumer groups and their events to protocol messages. */
public final class GroupMessages {

  private static final GroupConsumer.Identity UNKNOWN = new GroupConsumer.Identity("", "", "");

  private GroupMessages() {}

  // ---- events

  static ReadResp event(GroupEvent event, int retries, boolean structured) {
    var read = ReadResp.ReadEvent.newBuilder().setRetryCount(retries);
    RecordedEvent target = event.event();
    RecordedEvent link = event.link();
    if (target != null) {
      read.setEvent(recorded(target, structured))
          .setCommitPosition(Positions.toClient(target.position()));
    }
    if (link != null) {
      read.setLink(recorded(link, structured))
          .setCommitPosition(Positions.toClient(link.position()));
    }
    return ReadResp.newBuilder().setEvent(read).build();
  }

  private static ReadResp.ReadEvent.RecordedEvent recorded(
      RecordedEvent event, boolean structured) {
    return ReadResp.ReadEvent.RecordedEvent.newBuilder()
        .setId(Ids.write(event.event().id(), structured))
        .setStreamIdentifier(stream(event.stream()))
        .setStreamRevision(event.revision())
        .setCommitPosition(Positions.toClient(event.position()))
        .setPreparePosition(Positions.toClient(event.position()))
        .putAllMetadata(metadata(event))
        .setCustomMetadata(UnsafeByteOperations.unsafeWrap(event.event().metadata()))
        .setData(UnsafeByteOperations.unsafeWrap(event.event().data()))
        .build();
  }

  public static StreamIdentifier stream(String name) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(name)).build();
  }

  public static Map<String, String> metadata(RecordedEvent event) {
    return Map.of(
        "type",
        event.type(),
        "content-type",
        event.event().contentType().text(),
        "created",
        Long.toString(Ticks.ofMillis(event.created())));
  }

  // ---- statistics

  static SubscriptionInfo info(GroupInfo group) {
    GroupKey key = group.definition().key();
    GroupSettings settings = group.definition().settings();
    GroupStatistics statistics = group.statistics();
    var info =
        SubscriptionInfo.newBuilder()
            .setEventSource(key.stream())
            .setGroupName(key.name())
            .setStatus(group.isBehind() ? "Behind" : "Live")
            .setLastCheckpointedEventPosition(
                group.hasCheckpoint() ? place(key, statistics.checkpoint()) : "")
            .setLastKnownEventPosition(place(key, group.last()))
            .setStartFrom(group.definition().startFrom())
            .setReadBufferCount(statistics.live() ? 0 : statistics.waiting())
            .setLiveBufferCount(statistics.live() ? statistics.waiting() : 0)
            .setRetryBufferCount(statistics.retrying())
            .setTotalInFlightMessages(statistics.inFlight())
            .setOutstandingMessagesCount(statistics.inFlight())
            .setParkedMessageCount(statistics.parked());
    settings(info, settings);
    for (GroupStatistics.ConsumerStatistics consumer : statistics.consumers()) {
      GroupConsumer.Identity identity =
          group.consumers().getOrDefault(consumer.consumer(), UNKNOWN);
      info.addConnections(
          connection(consumer, identity, settings.extraStatistics(), statistics.oldestMs()));
      info.setAveragePerSecond(info.getAveragePerSecond() + consumer.perSecond());
      info.setTotalItems(info.getTotalItems() + consumer.total());
      info.setCountSinceLastMeasurement(info.getCountSinceLastMeasurement() + consumer.recent());
    }
    return info.build();
  }

  private static void settings(SubscriptionInfo.Builder info, GroupSettings settings) {
    info.setResolveLinkTos(settings.resolveLinks())
        .setMessageTimeoutMilliseconds(settings.messageTimeoutMs())
        .setExtraStatistics(settings.extraStatistics())
        .setMaxRetryCount(settings.maxRetryCount())
        .setLiveBufferSize(settings.liveBufferSize())
        .setBufferSize(settings.historyBufferSize())
        .setReadBatchSize(settings.readBatchSize())
        .setCheckPointAfterMilliseconds(settings.checkpointAfterMs())
        .setMinCheckPointCount(settings.minCheckpointCount())
        .setMaxCheckPointCount(settings.maxCheckpointCount())
        .setNamedConsumerStrategy(settings.strategy().text())
        .setMaxSubscriberCount(settings.maxSubscriberCount());
  }

  /** Formats a revision or position, or returns an empty string if there is none. */
  private static String place(GroupKey key, long place) {
    if (place < 0) {
      return "";
    }
    long commit = Positions.toClient(place);
    return key.readsAll() ? "C:" + commit + "/P:" + commit : Long.toString(place);
  }

  private static SubscriptionInfo.ConnectionInfo connection(
      GroupStatistics.ConsumerStatistics statistics,
      GroupConsumer.Identity identity,
      boolean extra,
      long oldestMs) {
    var connection =
        SubscriptionInfo.ConnectionInfo.newBuilder()
            .setFrom(identity.from())
            .setUsername(identity.user())
            .setConnectionName(identity.connection())
            .setAverageItemsPerSecond(statistics.perSecond())
            .setTotalItems(statistics.total())
            .setCountSinceLastMeasurement(statistics.recent())
            .setAvailableSlots(statistics.room())
            .setInFlightMessages(statistics.inFlight());
    if (extra) {
      connection.addAllObservedMeasurements(timings(statistics.timingsMs()));
      connection.addObservedMeasurements(measurement("OldestUnacknowledgedMs", oldestMs));
    }
    return connection.build();
  }

  /**
   * Summarizes sorted timings under KurrentDB's names. A quintile is reported by its lower bound.
   */
  private static List<Measurement> timings(List<Long> sortedMs) {
    if (sortedMs.isEmpty()) {
      return List.of();
    }
    int count = sortedMs.size();
    IntToLongFunction atPerMille = rank -> sortedMs.get(count * rank / 1_000);
    return List.of(
        measurement("Mean", sortedMs.stream().mapToLong(Long::longValue).sum() / count),
        measurement("Median", atPerMille.applyAsLong(500)),
        measurement("Fastest", atPerMille.applyAsLong(0)),
        measurement("Quintile 1", atPerMille.applyAsLong(0)),
        measurement("Quintile 2", atPerMille.applyAsLong(200)),
        measurement("Quintile 3", atPerMille.applyAsLong(400)),
        measurement("Quintile 4", atPerMille.applyAsLong(600)),
        measurement("Quintile 5", atPerMille.applyAsLong(800)),
        measurement("90%", atPerMille.applyAsLong(900)),
        measurement("95%", atPerMille.applyAsLong(950)),
        measurement("99%", atPerMille.applyAsLong(990)),
        measurement("99.5%", atPerMille.applyAsLong(995)),
        measurement("99.9%", atPerMille.applyAsLong(999)),
        measurement("Highest", sortedMs.getLast()));
  }

  private static Measurement measurement(String name, long value) {
    return Measurement.newBuilder().setKey(name).setValue(value).build();
  }
}
