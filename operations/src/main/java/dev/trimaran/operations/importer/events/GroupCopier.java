package dev.trimaran.operations.importer.events;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.DeleteReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.PersistentSubscriptionsBlockingStub;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.persistent.UpdateReq;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/** Copies persistent subscriptions with their settings, checkpoints and parked messages. */
final class GroupCopier {

  private final StoreClient source;
  private final StoreClient target;
  private final Unsupported unsupported;

  GroupCopier(StoreClient source, StoreClient target, Unsupported unsupported) {
    this.source = source;
    this.target = target;
    this.unsupported = unsupported;
  }

  /** Returns the source's groups that can be imported, and reports the others. */
  List<SourceGroup> supportedGroups() {
    Optional<List<SubscriptionInfo>> listed = source.groups();
    if (listed.isEmpty()) {
      unsupported.definition(
          "the persistent subscriptions", "the source is too old to list them through gRPC");
    }
    List<SubscriptionInfo> infos = listed.orElse(List.of());
    JsonNode entries = GroupConfig.readAll(source);
    List<SourceGroup> groups = new ArrayList<>();
    for (SubscriptionInfo info : infos) {
      Optional<SourceGroup> group =
          GroupConfig.find(entries, info).map(config -> new SourceGroup(info, config));
      Optional<String> obstacle =
          group.isEmpty()
              ? Optional.of("its stored definition cannot be read")
              : group.get().obstacle();
      obstacle.ifPresentOrElse(
          reason -> unsupported(info, reason), () -> groups.add(group.orElseThrow()));
    }
    return groups;
  }

  private void unsupported(SubscriptionInfo info, String reason) {
    unsupported.definition("the persistent subscription " + SourceGroup.id(info), reason);
  }

  /**
   * Copies all groups, compares them, and returns their number. The events must be copied first.
   */
  int copy(boolean overwrites, BiConsumer<String, String> onDifference) {
    Map<String, SubscriptionInfo> existing = targetGroups();
    var checkpoints = new Checkpoints(source, target);
    Map<SourceGroup, Long> parkedCounts = new LinkedHashMap<>();
    for (SourceGroup group : supportedGroups()) {
      long start = group.start(checkpoints, source);
      SubscriptionInfo previous = existing.get(group.id());
      if (previous != null
          && (isInUse(previous, start) || !overwrites && !isCopyOf(previous, group.info()))) {
        parkedCounts.put(group, group.info().getParkedMessageCount());
      } else if (replace(group, group.options(start))) {
        parkedCounts.put(group, copyParked(group, group.options(start), checkpoints));
      }
    }
    Map<String, SubscriptionInfo> copies = targetGroups();
    parkedCounts.forEach((group, parked) -> {
      SubscriptionInfo copy = copies.get(group.id());
      if (copy == null || !isCopyOf(copy, group.info()) || copy.getParkedMessageCount() != parked) {
        onDifference.accept(
            "the persistent subscription " + group.id(),
            "its settings or parked messages differ; delete it in the target to import it again");
      }
    });
    return parkedCounts.size();
  }

  private Map<String, SubscriptionInfo> targetGroups() {
    Map<String, SubscriptionInfo> groups = new HashMap<>();
    target.groups().orElse(List.of()).forEach(info -> groups.put(SourceGroup.id(info), info));
    return groups;
  }

  /** Returns whether replacing a group in the target would disconnect or rewind its consumers. */
  private static boolean isInUse(SubscriptionInfo group, long start) {
    return group.getConnectionsCount() > 0
        || SourceGroup.number(group.getLastCheckpointedEventPosition()).orElse(-1) >= start;
  }

  /** Returns false if another client may have created or updated the group. */
  private static boolean isCopyOf(SubscriptionInfo group, SubscriptionInfo original) {
    return SourceGroup.settings(group).equals(SourceGroup.settings(original));
  }

  /** Creates a group in place of any earlier copy. Returns false if the target rejects it. */
  private boolean replace(SourceGroup group, CreateReq.Options options) {
    Optional<String> rejection =
        target.call(channel -> {
          delete(channel, options);
          try {
            var _ = stub(channel).create(CreateReq.newBuilder().setOptions(options).build());
            return Optional.empty();
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT
                || CallFailure.kind(e).equals("persistent-subscription-failed")) {
              return Optional.of(String.valueOf(e.getStatus().getDescription()));
            }
            throw e;
          }
        });
    rejection.ifPresent(reason -> unsupported(group.info(), "the target rejects it: " + reason));
    return rejection.isEmpty();
  }

  private void delete(Channel channel, CreateReq.Options group) {
    var options = DeleteReq.Options.newBuilder().setGroupName(group.getGroupName());
    if (group.hasAll()) {
      options.setAll(StoreClient.EMPTY);
    } else {
      options.setStreamIdentifier(group.getStream().getStreamIdentifier());
    }
    try {
      var _ = stub(channel).delete(DeleteReq.newBuilder().setOptions(options).build());
    } catch (StatusRuntimeException e) {
      if (!CallFailure.kind(e).equals("persistent-subscription-does-not-exist")) {
        throw e;
      }
    }
  }

  /** Copies the links to a group's parked messages, and returns their number. */
  private long copyParked(SourceGroup group, CreateReq.Options options, Checkpoints checkpoints) {
    long count = 0;
    List<LogEvent> links = source.readForwards(group.parkedStream(), 0, EventCopier.BATCH_EVENTS);
    while (!links.isEmpty()) {
      var append = StreamAppend.newBuilder().setStream(group.parkedStream());
      for (LogEvent link : links) {
        ProposedEvent event = link.content().getEvent();
        // With the original ids, the target would mistake the links for those of an earlier copy.
        checkpoints
            .link(event.getData().toStringUtf8())
            .ifPresent(name ->
                append.addEvents(
                    event.toBuilder()
                        .setId(LogEvent.randomId())
                        .setData(ByteString.copyFromUtf8(name))));
      }
      var request = AppendEventsRequest.newBuilder().addWrites(append).build();
      var _ =
          target.call(channel ->
              target.withTimeout(EventLogGrpc.newBlockingStub(channel)).appendEvents(request));
      count += append.getEventsCount();
      links =
          source.readForwards(
              group.parkedStream(), links.getLast().revision() + 1, EventCopier.BATCH_EVENTS);
    }
    if (count > 0) {
      // A group reads its parked messages when it starts, and an update restarts it.
      UpdateReq update = asUpdate(options);
      var _ = target.call(channel -> stub(channel).update(update));
    }
    return count;
  }

  /** The options of a create request and an update request use the same field numbers. */
  private static UpdateReq asUpdate(CreateReq.Options options) {
    try {
      return UpdateReq.newBuilder()
          .setOptions(UpdateReq.Options.parseFrom(options.toByteString()))
          .build();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the options of a group are not a valid update", e);
    }
  }

  private PersistentSubscriptionsBlockingStub stub(Channel channel) {
    return target.withTimeout(PersistentSubscriptionsGrpc.newBlockingStub(channel));
  }
}
