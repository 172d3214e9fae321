package dev.trimaran.events.node.group;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.group.ConsumerStrategy;
import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.group.GroupInput;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.budget.Budget;
import dev.trimaran.events.node.budget.BusyException;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.KnownTargets;
import dev.trimaran.events.node.model.LinkReader;
import dev.trimaran.events.node.model.LinkTarget;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the events for a consumer group from its source: an ordinary stream, a link stream such as
 * {@code $ce-<category>}, or {@code $all}.
 *
 * <p>A group that reads {@code $all} does not receive two kinds of events:
 *
 * <ul>
 *   <li>Events that consumer groups write to save their own state. Otherwise, each saved checkpoint
 *       would be a new event that triggers another checkpoint.
 *   <li>Events that contain user passwords, because consumers are not necessarily administrators.
 * </ul>
 */
final class GroupSource {

  private static final Logger LOG = LoggerFactory.getLogger(GroupSource.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int PAGE_BYTES = 1 << 20;
  private static final int SCAN_EVENTS = 512;

  private final GroupDefinition definition;
  private final EventFilter filter;
  private final EventReader reader;
  private final LinkReader links;
  private final GroupMemory memory;
  private final Budget pages;

  /** Whether the previous page reached the end of the source. Only {@link #read} accesses it. */
  private boolean wasAtEnd;

  GroupSource(GroupDefinition definition, GroupContext context, GroupMemory memory) {
    this.memory = memory;
    this.pages = context.memory().pages();
    this.definition = definition;
    this.filter = definition.filter().compiled();
    this.reader = context.reader();
    this.links = context.links();
  }

  /** Returns the last revision or position in the source, or -1 if the source is empty. */
  long last() throws IOException {
    return last(definition.key(), reader, links);
  }

  static long last(GroupKey key, EventReader reader, LinkReader links) throws IOException {
    if (key.readsAll()) {
      return reader.nextPosition() - 1;
    }
    return links.isLinkStream(key.stream())
        ? links.linkState(key.stream()).revision()
        : reader.state(key.stream()).revision();
  }

  /**
   * Reads the headers of the next page, waiting at the end of the source until one is available.
   * The page is empty if the group only needs to learn that it has reached the end.
   *
   * @return the page, or null if the group has stopped
   */
  GroupInput.@Nullable Page read(long from, int max, BooleanSupplier isRunning)
      throws IOException, InterruptedException {
    while (isRunning.getAsBoolean()) {
      long logEnd = reader.nextPosition();
      GroupInput.Page page = headers(bytes -> page(from, max, bytes), memory::offer, isRunning);
      if (page != null && (page.next() > from || (page.end() && !wasAtEnd))) {
        wasAtEnd = page.end();
        return page;
      }
      if (definition.key().readsAll()) {
        reader.awaitBeyond(logEnd, POLL_INTERVAL);
      } else {
        reader.awaitChange(definition.key().stream(), logEnd, POLL_INTERVAL);
      }
    }
    return null;
  }

  /** Reads a page as soon as there is memory for it. Returns null if the group has stopped. */
  private GroupInput.@Nullable Page headers(
      Claim.Read<GroupInput.Page> read, Consumer<List<GroupEvent>> cache, BooleanSupplier isRunning)
      throws IOException, InterruptedException {
    boolean warned = false;
    while (isRunning.getAsBoolean()) {
      try (Claim claim = pages.newClaim()) {
        GroupInput.Page page =
            claim.read(
                PAGE_BYTES,
                read,
                found -> found.events().stream().mapToLong(GroupEvent::bytes).sum(),
                () -> !isRunning.getAsBoolean());
        cache.accept(page.events());
        return new GroupInput.Page(
            page.events().stream().map(GroupEvent::header).toList(), page.next(), page.end());
      } catch (BusyException e) {
        if (!warned && isRunning.getAsBoolean()) {
          LOG.warn("group {} is waiting for memory: {}", definition.key().id(), e.getMessage());
        }
        warned = true;
        Thread.sleep(POLL_INTERVAL);
      }
    }
    return null;
  }

  /** Converts an event to a message, or returns null if the group omits the event. */
  private interface Conversion {
    @Nullable GroupEvent apply(RecordedEvent event) throws IOException;
  }

  /** The events of a read, and the place at which the next read would start. */
  private record Found(List<RecordedEvent> events, long next, boolean end) {}

  /** Converts events until a limit is reached. A small link can point to a large event. */
  private GroupInput.Page convert(Found found, int max, int maxBytes, Conversion conversion)
      throws IOException {
    List<GroupEvent> messages = new ArrayList<>();
    long headerRoom = found.events().isEmpty() ? 0 : memory.headerRoom();
    long bytes = 0;
    for (RecordedEvent event : found.events()) {
      long before = ReadMeter.usedBytes();
      GroupEvent message = conversion.apply(event);
      retain(before + (message == null ? 0 : message.bytes()));
      if (message == null) {
        continue;
      }
      messages.add(message);
      bytes += message.bytes();
      headerRoom -= message.header().bytes();
      boolean isFull = messages.size() == max || bytes >= maxBytes || headerRoom <= 0;
      if (isFull && event.position() != found.events().getLast().position()) {
        return new GroupInput.Page(messages, message.place() + 1, false);
      }
    }
    return new GroupInput.Page(messages, found.next(), found.end());
  }

  private GroupInput.Page page(long from, int max, int maxBytes) throws IOException {
    if (definition.key().readsAll()) {
      // Scan more events than requested, because a selective filter drops most of them.
      EventReader.AllPage page =
          reader.readAll(from, Direction.FORWARDS, SCAN_EVENTS, maxBytes, filter.selector());
      EventFilter pageFilter = filter.forOnePage();
      return convert(
          new Found(page.events(), page.next(), page.end()),
          max,
          maxBytes,
          event ->
              isSelected(event, pageFilter)
                  ? resolved(event, event.position(), KnownTargets.NONE)
                  : null);
    }
    if (links.isLinkStream(definition.key().stream())) {
      return linked(from, max, maxBytes);
    }
    return convert(
        stream(from, max, maxBytes),
        max,
        maxBytes,
        event -> resolved(event, event.revision(), KnownTargets.NONE));
  }

  private static boolean isSelected(RecordedEvent event, EventFilter filter) {
    return !GroupKey.isGroupStream(event.stream())
        && !StreamNames.isUserStream(event.stream())
        && filter.matches(event);
  }

  private Found stream(long from, int max, int maxBytes) throws IOException {
    EventReader.StreamPage page =
        reader.readStream(definition.key().stream(), from, Direction.FORWARDS, max, maxBytes);
    return page.state().kind() == StreamState.Kind.LIVE
        ? new Found(page.events(), Math.max(from, page.next()), page.end())
        : new Found(List.of(), from, true);
  }

  /** Reads a link stream. As for any other link, deleted and expired events are not delivered. */
  private GroupInput.Page linked(long from, int max, int maxBytes) throws IOException {
    long before = ReadMeter.usedBytes();
    LinkReader.LinkPage page =
        links.readLinks(definition.key().stream(), from, Direction.FORWARDS, max, maxBytes);
    List<RecordedEvent> records = page.links().stream().map(LinkReader.Link::record).toList();
    KnownTargets targets = KnownTargets.of(definition.key().stream(), page);
    retain(before + EventSizes.of(records) + targets.heapBytes());
    return convert(
        new Found(records, Math.max(from, page.next()), page.end()),
        max,
        maxBytes,
        event -> resolved(event, event.revision(), targets));
  }

  /** Releases what this read has metered beyond the bytes that it still references. */
  private static void retain(long bytes) {
    ReadMeter.release(Math.max(0, ReadMeter.usedBytes() - bytes));
  }

  /** Reads the event for a header. The result is empty if the event has been removed. */
  Optional<GroupEvent> readAgain(GroupEvent header) throws IOException {
    RecordedEvent link = readAgain(header.link());
    RecordedEvent event = readAgain(header.event());
    boolean lostLink = header.link() != null && link == null;
    boolean lostEvent = event == null && (link == null || header.replayed());
    return lostLink || lostEvent
        ? Optional.empty()
        : Optional.of(
            new GroupEvent(
                header.id(), header.place(), header.replayed(), header.pin(), event, link));
  }

  /** Reads by position, which also finds an event that has since been truncated or has expired. */
  private @Nullable RecordedEvent readAgain(@Nullable RecordedEvent header) throws IOException {
    if (header == null) {
      return null;
    }
    long before = ReadMeter.usedBytes();
    RecordedEvent event =
        links.isLinkStream(header.stream())
            ? links.link(header.stream(), header.revision())
            : reader.readAll(header.position(), Direction.FORWARDS, 1, 1).events().stream()
                .findFirst()
                .orElse(null);
    retain(before + EventSizes.of(event));
    return event;
  }

  private GroupEvent resolved(RecordedEvent event, long place, KnownTargets targets)
      throws IOException {
    boolean link = event.type().equals(LinkReader.Link.TYPE);
    if (!link
        || !(definition.settings().resolveLinks() || definition.settings().strategy().pinned())) {
      return new GroupEvent(event.event().id(), place, false, pin(event), event, null);
    }
    RecordedEvent known = targets.find(event, reader);
    RecordedEvent target = known == null ? target(event) : known;
    String pin = pin(target == null ? event : target);
    return definition.settings().resolveLinks()
        ? new GroupEvent(event.event().id(), place, false, pin, target, event)
        : new GroupEvent(event.event().id(), place, false, pin, event, null);
  }

  /**
   * Reads messages from the group's dead-letter stream. Each of these parked messages is a link, so
   * the original events are read too.
   *
   * @param from the start revision in the dead-letter stream
   * @return the headers of the messages, or null if the group has stopped
   */
  GroupInput.@Nullable ParkedPage parked(long from, int max, BooleanSupplier isRunning)
      throws IOException, InterruptedException {
    GroupInput.Page page =
        headers(bytes -> parkedPage(from, max, bytes), uncached -> {}, isRunning);
    return page == null ? null : new GroupInput.ParkedPage(page.events(), page.next());
  }

  private GroupInput.Page parkedPage(long from, int max, int maxBytes) throws IOException {
    EventReader.StreamPage page =
        reader.readStream(definition.key().parkedStream(), from, Direction.FORWARDS, max, maxBytes);
    long requestedEnd =
        page.end() || page.state().kind() != StreamState.Kind.LIVE ? from + max : from;
    return convert(
        new Found(page.events(), Math.max(requestedEnd, page.next()), page.end()),
        max,
        maxBytes,
        parked -> {
          RecordedEvent target = target(parked);
          return target == null
              ? null
              : new GroupEvent(
                      parked.event().id(), parked.revision(), true, pin(target), target, parked)
                  .header();
        });
  }

  /** Returns the target of a link, or null if the target no longer exists. */
  private @Nullable RecordedEvent target(RecordedEvent link) throws IOException {
    LinkTarget target = LinkTarget.parse(link.event().data());
    return target == null ? null : target.read(reader, links);
  }

  private String pin(RecordedEvent event) {
    ConsumerStrategy strategy = definition.settings().strategy();
    if (!strategy.pinned()) {
      return "";
    }
    return strategy == ConsumerStrategy.PINNED
        ? event.stream()
        : GroupDocuments.correlation(event.event().metadata()).orElse(event.stream());
  }
}
