package dev.trimaran.events.toolkit.process.checkpoint;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.ValueMapper;
import dev.trimaran.events.toolkit.worker.core.MissedPrefix;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The streams of one event handler, process manager or job. See the module's {@code FORMATS.md}.
 */
public record WorkerLog(EventLog log, Kind kind, String name) {

  public enum Kind {
    HANDLER("handler:", "handler", "stream"),
    PROCESS("process:", "process", "process"),

    /** Readers of all releases skip the records in the streams of handlers. */
    JOB("handler::job:", "job", "job");

    private final String prefix;

    /** The word for a worker in messages. */
    public final String word;

    /** The word for a key in messages. */
    public final String key;

    Kind(String prefix, String word, String key) {
      this.prefix = prefix;
      this.word = word;
      this.key = key;
    }

    String registry() {
      return prefix;
    }

    /**
     * Returns whether the worker has deadlines. Its writes are then fenced, and its checkpoint
     * includes the stuck keys.
     */
    public boolean hasDeadlines() {
      return this != HANDLER;
    }
  }

  /**
   * The large part of a handler's checkpoint, which renewals of the lease need not repeat.
   *
   * @param stuck the streams whose next event has failed
   * @param resuming the streams that were stuck and still have events to catch up on
   */
  public record State(List<String> types, List<StoredStuck> stuck, List<StoredStuck> resuming) {
    public static final State EMPTY = new State(List.of(), List.of(), List.of());
  }

  /** The stored form of {@link WorkerInput.Retry}. */
  public record Request(String stream, long position, boolean skip, @Nullable String input) {}

  record Registration(String name) {}

  /** Records that the lease of a process manager has changed hands. */
  record Holder(String owner) {}

  /** The versions are null in an announcement that release 0.5.0 stored. */
  public record Announcement(
      String stream, String instance, List<String> types, @Nullable Map<String, Integer> versions) {
    public Payload.Peer peer(boolean isRecent) {
      return new Payload.Peer(
          instance, types, versions == null ? Versions.UNKNOWN : new Versions(versions), isRecent);
    }
  }

  private static final int MAX_REQUESTS = 10 * Settings.MAX_STUCK;
  private static final int FIRST_REQUESTS = 8;
  private static final int MAX_ANNOUNCEMENTS = 1_000;

  private static final JsonEvents JSON =
      ValueMapper.ownRecords(
              ProcessProgress.class,
              State.class,
              Request.class,
              Registration.class,
              Holder.class,
              Announcement.class)
          .named(State.class, "TrimaranHandlerState")
          .named(Request.class, "TrimaranHandlerRequest")
          .named(Registration.class, "TrimaranHandlerRegistration")
          .named(Holder.class, "TrimaranWorkerHolder")
          .named(Announcement.class, "TrimaranWorkerAnnouncement")
          .tagged(Announcement.class, announcement -> List.of(announcement.stream()));

  public WorkerLog {
    Checks.argument(
        kind == Kind.PROCESS || name.matches("[\\p{L}\\p{N}_.$-]{1,200}"),
        "the "
            + kind.word
            + " name \""
            + name
            + "\" is invalid: use 1 to 200 letters, digits, dots, hyphens and underscores");
    // With a dash, the name would select the stream of one process.
    Checks.argument(
        kind != Kind.PROCESS || (!name.isEmpty() && !name.contains("-")),
        "the process name must not be empty or contain dashes");
  }

  public String label() {
    return kind.word + " " + name;
  }

  public String leaseStream() {
    return kind.registry() + name;
  }

  /**
   * Returns the stream that each new holder of a process manager appends to. Unlike the lease's
   * stream, it does not change with each checkpoint, so a step can expect its revision. It has no
   * {@code $maxCount}, because PostgreSQL checks a stream with limits more slowly.
   */
  String holderStream() {
    return stream("holder");
  }

  public String stream(String part) {
    return leaseStream() + ":" + part;
  }

  /** Returns the query for the followed events and the announcements. */
  public EventQuery inputs(List<String> types) {
    return new EventQuery(
        List.of(
            new EventQuery.Item(types, List.of()),
            new EventQuery.Item(List.of(), List.of(stream("instances")))));
  }

  public static <T> T decode(RecordedEvent event, Class<T> type) {
    return type.cast(JSON.read(event).getFirst());
  }

  // ---- registration

  public static List<String> names(EventLog log, Kind kind) {
    List<String> names = new ArrayList<>();
    read(log, kind.registry(), 0, event -> names.add(decode(event, Registration.class).name()));
    return names.stream().distinct().sorted().toList();
  }

  /** Lists the worker and limits its streams, unless that has been done. */
  void register() {
    if (!names(log, kind).contains(name)) {
      List<String> limited =
          switch (kind) {
            case HANDLER -> List.of("state");
            case PROCESS -> List.of();
            case JOB -> List.of("state", "signal", "holder");
          };
      limited.forEach(part -> log.append(Append.limit(stream(part), 1)));
      log.append(Append.limit(stream("requests"), MAX_REQUESTS));
      appendRegistration();
    }
  }

  /** Readers ignore a repeated registration. */
  void appendRegistration() {
    append(kind.registry(), new Registration(name));
  }

  /** Returns the announcement's position. */
  long announce(String instance, List<String> types, Versions versions) {
    String stream = stream("instances");
    log.append(Append.limit(stream, MAX_ANNOUNCEMENTS));
    return append(stream, new Announcement(stream, instance, types, versions.byType()));
  }

  public boolean isAnnouncement(RecordedEvent event) {
    return !event.event().tags().isEmpty() && event.stream().equals(stream("instances"));
  }

  // ---- checkpoints

  /** Returns the position after the last event of the log. */
  public long end() {
    return log.read(Read.matching(EventQuery.ALL).upToDate().backwards().atMost(1)).last() + 1;
  }

  /** Returns a page with the current lease, if there is one. */
  public Page lease() {
    return newest(leaseStream());
  }

  public State state() {
    return stateAsOf(Long.MAX_VALUE).orElseThrow();
  }

  /** Returns a handler's state, or empty if the state was replaced after the given position. */
  public Optional<State> stateAsOf(long position) {
    List<RecordedEvent> events =
        kind == Kind.HANDLER ? newest(stream("state")).events() : List.of();
    if (events.isEmpty()) {
      return Optional.of(State.EMPTY);
    }
    RecordedEvent stored = events.getFirst();
    return stored.position() > position
        ? Optional.empty()
        : Optional.of(decode(stored, State.class));
  }

  /** Returns the backlogs. A handler's state must be read after its position. */
  public static List<StoredBacklog> backlogs(ProcessProgress progress, State state) {
    var details =
        Objects.requireNonNullElse(
            progress.details(), ProcessProgress.Details.of(List.of(), Map.of()));
    List<StoredBacklog> backlogs = new ArrayList<>();
    state.stuck().forEach(each -> backlogs.add(ofStream(each, each.reason(), details)));
    state.resuming().forEach(each -> backlogs.add(ofStream(each, null, details)));
    // The state is ahead of the position if the checkpoint was deleted in order to start again.
    backlogs.removeIf(each -> each.position() >= progress.position());
    for (StoredStuck each : progress.stuck()) {
      String reason = details.resuming().contains(each.key()) ? null : each.reason();
      String input = details.inputs().getOrDefault(each.key(), "");
      Obstacle obstacle =
          details.deployment() == null
              ? Deployment.obstacleOfEarlierRelease(each, input)
              : details.deployment().obstacle(each.key());
      backlogs.add(
          new StoredBacklog(
              each.key(), each.position(), reason, input, obstacle, MissedPrefix.NONE));
    }
    return backlogs;
  }

  private static StoredBacklog ofStream(
      StoredStuck stream, @Nullable String reason, ProcessProgress.Details details) {
    Map<String, MissedPrefix> prefixes =
        details.deployment() == null ? Map.of() : details.deployment().prefixes();
    return new StoredBacklog(
        stream.key(),
        stream.position(),
        reason,
        "",
        new Obstacle.FailedCall(),
        prefixes.getOrDefault(stream.key(), MissedPrefix.NONE));
  }

  /** Returns the keys whose next input has failed. */
  public static List<StoredStuck> stuck(List<StoredBacklog> backlogs) {
    return backlogs.stream()
        .filter(each -> each.reason() != null)
        .map(each -> new StoredStuck(each.key(), each.position(), String.valueOf(each.reason())))
        .toList();
  }

  /** Writes the lease, and with it a handler's state unless that is null. */
  public AppendResult writeLease(
      UUID id, ExpectedRevision expected, ProcessProgress progress, @Nullable State state) {
    return log.append(new Append(leaseWrites(id, expected, progress, state), null));
  }

  /**
   * Like {@link #writeLease}, but takes the lease from its holder. For a process manager, the first
   * write of the append goes to {@link #holderStream}, so that the former holder stores no step and
   * no command.
   */
  public AppendResult takeLease(
      UUID id, ExpectedRevision expected, ProcessProgress progress, @Nullable State state) {
    List<StreamAppend> writes = leaseWrites(id, expected, progress, state);
    if (kind.hasDeadlines()) {
      writes.addFirst(write(holderStream(), new Holder(progress.owner())));
    }
    return log.append(new Append(writes, null));
  }

  private List<StreamAppend> leaseWrites(
      UUID id, ExpectedRevision expected, ProcessProgress progress, @Nullable State state) {
    List<StreamAppend> writes = new ArrayList<>();
    writes.add(
        new StreamAppend(
            leaseStream(), expected, List.of(JSON.write(id, progress, EventContext.NONE))));
    if (state != null && kind == Kind.HANDLER) {
      writes.add(write(stream("state"), state));
    }
    return writes;
  }

  // ---- requests

  /**
   * Appends requests. The stream keeps only its newest events, so the same append repeats the
   * requests that it would evict although they are still needed.
   */
  public void request(List<Request> requests, Predicate<Request> isNeeded) {
    String stream = stream("requests");
    List<Request> batch = new ArrayList<>(requests);
    long next = newest(stream).last() + 1 - MAX_REQUESTS;
    long evictedBefore = next + batch.size();
    while (Math.max(0, next) < evictedBefore && batch.size() < MAX_REQUESTS / 2) {
      int count = Math.clamp(evictedBefore - next, 1, Settings.MAX_STUCK);
      Page page = log.read(Read.stream(stream).upToDate().from(Math.max(0, next)).atMost(count));
      for (RecordedEvent event : page.events()) {
        Request old = decode(event, Request.class);
        if (event.revision() < evictedBefore && isNeeded.test(old)) {
          batch.add(old);
          evictedBefore++;
        }
      }
      next = page.end() ? evictedBefore : page.next();
    }
    append(stream, batch.toArray());
  }

  /** Adds the requests from a revision on to a list, and returns the revision to continue from. */
  public long readRequests(long from, List<WorkerInput.Retry> requests) {
    // The log may have lost requests that were read, and then reuses their revisions.
    return read(log, stream("requests"), from, event -> requests.add(retryOf(event))) + 1;
  }

  /** Like {@link #readRequests}, for the requests that were stored at or after a log position. */
  public long readRequestsSince(long position, List<WorkerInput.Retry> requests) {
    Read read = Read.stream(stream("requests")).upToDate().backwards().atMost(FIRST_REQUESTS);
    Page page = log.read(read);
    long next = page.last() + 1;
    List<RecordedEvent> events = new ArrayList<>(page.events());
    while (!page.end() && (events.isEmpty() || events.getLast().position() >= position)) {
      page =
          log.read(
              read.from(page.next())
                  .atMost(Math.clamp(events.size(), FIRST_REQUESTS, Read.MAX_EVENTS)));
      events.addAll(page.events());
    }
    events.reversed().stream()
        .filter(event -> event.position() >= position)
        .forEach(event -> requests.add(retryOf(event)));
    return next;
  }

  private static WorkerInput.Retry retryOf(RecordedEvent event) {
    Request stored = decode(event, Request.class);
    return new WorkerInput.Retry(
        stored.stream(),
        stored.position(),
        Objects.requireNonNullElse(stored.input(), ""),
        stored.skip());
  }

  /** An old request to skip an event must not apply when the event is delivered again. */
  public void discardRequests() {
    long last = newest(stream("requests")).last();
    if (last != Page.NONE) {
      log.truncate(stream("requests"), last + 1);
    }
  }

  boolean hasRequest(long revision) {
    return newest(stream("requests")).last() >= revision;
  }

  // ---- reading

  /** Returns the first page that has an event or reaches the end. */
  public Page firstPage(Read read) {
    Page page = log.read(read);
    while (page.events().isEmpty() && !page.end()) {
      page = log.read(read.from(page.next()));
    }
    return page;
  }

  public Page newest(String stream) {
    return firstPage(Read.stream(stream).upToDate().backwards().atMost(1));
  }

  private long append(String stream, Object... values) {
    if (log.append(new Append(List.of(write(stream, values)), null))
        instanceof AppendResult.Written written) {
      return written.position();
    }
    throw new EventLogException(
        EventLogException.Kind.INVALID,
        "the stream " + stream + " was permanently deleted: rename " + label());
  }

  private static StreamAppend write(String stream, Object... values) {
    return new StreamAppend(
        stream,
        ExpectedRevision.ANY,
        Stream.of(values)
            .map(value -> JSON.write(UUID.randomUUID(), value, EventContext.NONE))
            .toList());
  }

  /** Returns the stream's last revision. */
  private static long read(
      EventLog log, String stream, long from, Consumer<RecordedEvent> consumer) {
    Page page;
    long next = from;
    do {
      page = log.read(Read.stream(stream).upToDate().from(next));
      page.events().forEach(consumer);
      next = page.next();
    } while (!page.end());
    return page.last();
  }
}
