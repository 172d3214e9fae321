package dev.trimaran.events.node.api.read;

import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.IndexedName;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.protocol.ProposedMessages;
import java.util.List;

/**
 * The validated options of a read.
 *
 * @param stream the stream name, or an empty string for {@code $all}
 * @param from the revision or position at which to start: -1 for the beginning, {@link
 *     Long#MAX_VALUE} for the end. The value is exclusive for subscriptions and for backward reads
 *     of {@code $all}, and inclusive for all other reads
 * @param count the maximum number of events, or {@link Long#MAX_VALUE} for no limit
 * @param subscription whether the call stays open after the last event and delivers new events
 * @param interval the number of events that a filtered subscription scans between progress reports
 *     (checkpoints)
 * @param structured true to send ids as two numbers, false to send them as text
 * @param compatibility the protocol level that the client supports; at level 1 and above, the
 *     client also receives the first and last revision of a stream
 */
public record ReadOptions(
    String stream,
    long from,
    Direction direction,
    long count,
    boolean subscription,
    boolean resolveLinks,
    EventFilter filter,
    long interval,
    boolean structured,
    int compatibility) {

  private static final long DEFAULT_WINDOW = 32;

  /** The prefix that all index names start with. */
  private static final String INDEX_PREFIX = "$idx-";

  boolean readsAll() {
    return stream.isEmpty();
  }

  /** Estimates the heap for the options of a request, without compiling its filter. */
  public static long heapBytes(ReadReq request) {
    ReadReq.Options options = request.getOptions();
    ReadReq.Options.FilterOptions filter = options.getFilter();
    var expression = filter.hasEventType() ? filter.getEventType() : filter.getStreamIdentifier();
    return 2L * options.getStream().getStreamIdentifier().getStreamName().size()
        + EventSizes.ofStrings(expression.getPrefixList())
        + Expressions.heapBytes(expression.getRegex());
  }

  public static ReadOptions of(ReadReq request, EventLimits limits) {
    ReadReq.Options options = request.getOptions();
    boolean subscription =
        switch (options.getCountOptionCase()) {
          case COUNT -> false;
          case SUBSCRIPTION -> true;
          case COUNTOPTION_NOT_SET ->
              throw Failures.invalid("a read must specify either an event count or a subscription");
        };
    Direction direction =
        switch (options.getReadDirection()) {
          case Forwards -> Direction.FORWARDS;
          case Backwards -> Direction.BACKWARDS;
          case UNRECOGNIZED ->
              throw Failures.invalid("the read direction must be forwards or backwards");
        };
    if (subscription && direction == Direction.BACKWARDS) {
      throw Failures.invalid("a subscription cannot read backwards");
    }
    return new ReadOptions(
        stream(options, limits),
        from(options),
        direction,
        count(options),
        subscription,
        options.getResolveLinks(),
        filter(options),
        interval(options),
        structured(options),
        options.getControlOption().getCompatibility());
  }

  private static String stream(ReadReq.Options options, EventLimits limits) {
    return switch (options.getStreamOptionCase()) {
      case STREAM -> ProposedMessages.name(options.getStream().getStreamIdentifier(), limits);
      case ALL -> "";
      case STREAMOPTION_NOT_SET -> throw Failures.invalid("a read must specify a stream or $all");
    };
  }

  private static long from(ReadReq.Options options) {
    if (options.hasAll()) {
      return switch (options.getAll().getAllOptionCase()) {
        case POSITION -> Positions.fromClient(options.getAll().getPosition().getCommitPosition());
        case START -> -1;
        case END -> Long.MAX_VALUE;
        case ALLOPTION_NOT_SET -> throw Failures.invalid("a read must specify where to start");
      };
    }
    return switch (options.getStream().getRevisionOptionCase()) {
      case REVISION -> revision(options.getStream().getRevision());
      case START -> -1;
      case END -> Long.MAX_VALUE;
      case REVISIONOPTION_NOT_SET -> throw Failures.invalid("a read must specify where to start");
    };
  }

  /** Converts an unsigned revision. Values beyond the range of long mean the end of the stream. */
  private static long revision(long unsigned) {
    return unsigned < 0 ? Long.MAX_VALUE : unsigned;
  }

  private static long count(ReadReq.Options options) {
    long count = options.getCount();
    return count < 0 ? Long.MAX_VALUE : count;
  }

  private static boolean structured(ReadReq.Options options) {
    return switch (options.getUuidOption().getContentCase()) {
      case STRUCTURED -> true;
      case STRING -> false;
      case CONTENT_NOT_SET -> throw Failures.invalid("a read must specify a UUID format");
    };
  }

  private static long interval(ReadReq.Options options) {
    if (!options.hasFilter()) {
      return DEFAULT_WINDOW;
    }
    ReadReq.Options.FilterOptions filter = options.getFilter();
    long multiplier = Integer.toUnsignedLong(filter.getCheckpointIntervalMultiplier());
    if (options.getCountOptionCase() == ReadReq.Options.CountOptionCase.SUBSCRIPTION
        && multiplier == 0) {
      throw Failures.invalid("the checkpoint interval multiplier must be at least 1");
    }
    long window =
        switch (filter.getWindowCase()) {
          case MAX -> Math.max(1, Integer.toUnsignedLong(filter.getMax()));
          case COUNT -> DEFAULT_WINDOW;
          case WINDOW_NOT_SET -> throw Failures.invalid("a filter must specify a window");
        };
    return Math.max(1, multiplier) * window;
  }

  private static EventFilter filter(ReadReq.Options options) {
    return switch (options.getFilterOptionCase()) {
      case FILTER -> filter(options.getFilter(), options.hasStream());
      case NO_FILTER -> EventFilter.ALL;
      case FILTEROPTION_NOT_SET ->
          throw Failures.invalid("a read must specify either a filter or no_filter");
    };
  }

  private static EventFilter filter(ReadReq.Options.FilterOptions filter, boolean stream) {
    if (stream) {
      throw Failures.invalid("filters are supported only on $all");
    }
    return switch (filter.getFilterCase()) {
      case STREAM_IDENTIFIER ->
          expression(EventFilter.Subject.STREAM, filter.getStreamIdentifier());
      case EVENT_TYPE -> expression(EventFilter.Subject.TYPE, filter.getEventType());
      case FILTER_NOT_SET ->
          throw Failures.invalid("a filter must apply to either the stream name or the event type");
    };
  }

  private static EventFilter expression(
      EventFilter.Subject subject, ReadReq.Options.FilterOptions.Expression expression) {
    if (!expression.getRegex().isEmpty()) {
      return Expressions.filter(subject, expression.getRegex());
    }
    List<String> prefixes = expression.getPrefixList();
    // Without this check, a subscriber to an unknown index would wait forever.
    if (namesIndex(subject, prefixes) && IndexedName.parse(prefixes.getFirst()) == null) {
      throw Failures.indexNotFound(prefixes.getFirst());
    }
    return new EventFilter.Prefix(subject, prefixes);
  }

  /**
   * Returns whether a filter selects an index. A client selects an index by giving the index name
   * as the filter's only stream prefix.
   */
  public static boolean namesIndex(EventFilter.Subject subject, List<String> prefixes) {
    return subject == EventFilter.Subject.STREAM
        && prefixes.size() == 1
        && prefixes.getFirst().startsWith(INDEX_PREFIX);
  }
}
