package dev.trimaran.events.node.api.group;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.events.client.persistent.CreateReq;
import dev.trimaran.events.client.persistent.UpdateReq;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.group.ConsumerStrategy;
import dev.trimaran.events.core.group.GroupSettings;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import dev.trimaran.events.node.api.read.Expressions;
import dev.trimaran.events.node.api.read.ReadOptions;
import dev.trimaran.events.node.group.GroupDefinition;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupFilter;
import dev.trimaran.events.node.group.GroupKey;
import dev.trimaran.events.node.model.Ticks;
import java.util.List;
import java.util.function.Function;

/** Parses the options of a consumer group from requests. */
final class GroupOptions {

  /** The maximum length of a group name, in characters. */
  private static final int MAX_NAME_LENGTH = 1_000;

  private GroupOptions() {}

  static GroupKey key(StreamIdentifier stream, String group, EventLimits limits) {
    return new GroupKey(ProposedMessages.name(stream, limits), name(group));
  }

  static GroupKey all(String group) {
    return new GroupKey(StreamNames.ALL, name(group));
  }

  private static String name(String group) {
    if (group.isEmpty() || group.length() > MAX_NAME_LENGTH) {
      throw Failures.invalid("a group name must have 1 to " + MAX_NAME_LENGTH + " characters");
    }
    return group;
  }

  /**
   * Converts the options of an update request to those of a create request. The two protobuf
   * messages use the same field numbers.
   */
  static CreateReq.Options asCreation(UpdateReq.Options options) {
    try {
      return CreateReq.Options.parseFrom(options.toByteArray());
    } catch (InvalidProtocolBufferException e) {
      throw Failures.invalid("the options are malformed: " + e.getMessage());
    }
  }

  /**
   * Extracts the group definition from a request.
   *
   * @param end returns the revision or position that the next event in the group's source stream
   *     will receive
   */
  static GroupDefinition definition(
      CreateReq.Options options, EventLimits limits, Function<GroupKey, Long> end)
      throws GroupException {
    GroupKey key =
        switch (options.getStreamOptionCase()) {
          case STREAM ->
              key(options.getStream().getStreamIdentifier(), options.getGroupName(), limits);
          case ALL -> all(options.getGroupName());
          case STREAMOPTION_NOT_SET ->
              key(options.getStreamIdentifier(), options.getGroupName(), limits);
        };
    long from = from(options);
    long commit = key.readsAll() && from > 0 ? Positions.toClient(from) : from;
    String startFrom = key.readsAll() ? "C:" + commit + "/P:" + commit : Long.toString(from);
    try {
      long start = from < 0 ? end.apply(key) : from;
      return new GroupDefinition(
          key, settings(options.getSettings(), start), startFrom, filter(options));
    } catch (IllegalArgumentException e) {
      throw new GroupException(GroupException.Reason.FAILED, key, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns the revision or position at which the group starts, or -1 to start at the end of the
   * stream.
   */
  private static long from(CreateReq.Options options) {
    return switch (options.getStreamOptionCase()) {
      case STREAM ->
          switch (options.getStream().getRevisionOptionCase()) {
            case REVISION -> Math.max(-1, options.getStream().getRevision());
            case START -> 0;
            case END, REVISIONOPTION_NOT_SET -> -1;
          };
      case ALL ->
          switch (options.getAll().getAllOptionCase()) {
            case POSITION -> place(options.getAll().getPosition().getCommitPosition());
            case START -> 0;
            case END, ALLOPTION_NOT_SET -> -1;
          };
      case STREAMOPTION_NOT_SET -> Math.max(-1, options.getSettings().getRevision());
    };
  }

  private static long place(long commit) {
    return commit < 0 ? -1 : Math.max(0, Positions.fromClient(commit));
  }

  private static GroupSettings settings(CreateReq.Settings settings, long start) {
    return new GroupSettings(
        settings.getResolveLinks(),
        start,
        settings.getExtraStatistics(),
        switch (settings.getMessageTimeoutCase()) {
          case MESSAGE_TIMEOUT_MS -> settings.getMessageTimeoutMs();
          case MESSAGE_TIMEOUT_TICKS -> millis(settings.getMessageTimeoutTicks());
          case MESSAGETIMEOUT_NOT_SET -> 0;
        },
        settings.getMaxRetryCount(),
        Math.max(1, settings.getLiveBufferSize()),
        settings.getReadBatchSize(),
        settings.getHistoryBufferSize(),
        switch (settings.getCheckpointAfterCase()) {
          case CHECKPOINT_AFTER_MS -> settings.getCheckpointAfterMs();
          case CHECKPOINT_AFTER_TICKS -> millis(settings.getCheckpointAfterTicks());
          case CHECKPOINTAFTER_NOT_SET -> 0;
        },
        settings.getMinCheckpointCount(),
        Math.max(1, settings.getMaxCheckpointCount()),
        settings.getMaxSubscriberCount(),
        strategy(settings));
  }

  private static int millis(long ticks) {
    return Math.clamp(Ticks.toMillis(ticks), -1, Integer.MAX_VALUE);
  }

  private static ConsumerStrategy strategy(CreateReq.Settings settings) {
    String text = settings.getConsumerStrategy();
    if (!text.isEmpty()) {
      return ConsumerStrategy.of(text)
          .orElseThrow(() -> new IllegalArgumentException("unknown consumer strategy " + text));
    }
    return switch (settings.getNamedConsumerStrategy()) {
      case DispatchToSingle -> ConsumerStrategy.DISPATCH_TO_SINGLE;
      case RoundRobin -> ConsumerStrategy.ROUND_ROBIN;
      case Pinned -> ConsumerStrategy.PINNED;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown consumer strategy");
    };
  }

  private static GroupFilter filter(CreateReq.Options options) {
    if (!options.hasAll() || !options.getAll().hasFilter()) {
      return GroupFilter.ALL;
    }
    CreateReq.AllOptions.FilterOptions filter = options.getAll().getFilter();
    return switch (filter.getFilterCase()) {
      case STREAM_IDENTIFIER -> filter(EventFilter.Subject.STREAM, filter.getStreamIdentifier());
      case EVENT_TYPE -> filter(EventFilter.Subject.TYPE, filter.getEventType());
      case FILTER_NOT_SET ->
          throw new IllegalArgumentException(
              "a filter must apply to either the stream name or the event type");
    };
  }

  private static GroupFilter filter(
      EventFilter.Subject subject, CreateReq.AllOptions.FilterOptions.Expression expression) {
    String regex = expression.getRegex();
    if (regex.isEmpty()) {
      List<String> prefixes = expression.getPrefixList();
      return ReadOptions.namesIndex(subject, prefixes)
          ? index(prefixes.getFirst())
          : new GroupFilter.Prefix(subject, prefixes);
    }
    Expressions.check(regex);
    return new GroupFilter.Regex(subject, regex);
  }

  /**
   * Translates an index name such as {@code $idx-et-<type>} to an equivalent prefix or regex
   * filter.
   */
  private static GroupFilter index(String index) {
    IndexedName name = IndexedName.parse(index);
    if (name == null) {
      throw Failures.indexNotFound(index);
    }
    if (name.kind() == IndexedName.Kind.TYPE) {
      String literal = name.argument().replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0");
      Expressions.check(literal);
      return new GroupFilter.Regex(EventFilter.Subject.TYPE, "\\A" + literal + "\\z");
    }
    String prefix = name.argument() + "-";
    if (name.kind() == IndexedName.Kind.CATEGORY
        && StreamNames.category(prefix).equals(name.argument())) {
      return new GroupFilter.Prefix(EventFilter.Subject.STREAM, List.of(prefix));
    }
    throw Failures.invalid(
        "a group cannot read the index "
            + index
            + "; use $idx-ce-<category> (without a dash in the category), $idx-et-<type>, or a"
            + " filter that excludes system events");
  }
}
