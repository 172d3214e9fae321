package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.store.AppendOutcome;
import dev.trimaran.learn.store.EventStorage;
import dev.trimaran.learn.store.Journal;
import dev.trimaran.learn.store.StoredEvent;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Week 9: appending events to an event store. */
final class StoreWeek {

  private static final String SOURCE = "docs/internals/events.md, \"Deciding on an append\".";

  private static final Rule NO_GAPS =
      new Rule(
          "No Gaps",
          "An event has a position in the whole store and a revision in its stream. Both start"
              + " at 0 and have no gaps, and reads return events in that order.",
          "Is the wrong event or number already wrong when append() creates it, or only in the read?",
          "append() gives each event the next position and revision. read() returns the events of"
              + " exactly one stream from a revision, and readAll() all events from a position. Both include"
              + " that number.",
          "docs/events/README.md, \"Appending and reading events\".");

  private static final Rule EXPECTED =
      new Rule(
          "Expected Revision",
          "An append succeeds if and only if the stream is at the revision that the writer"
              + " expects.",
          "Which revision does your store compute for this stream, and which values of expected match it?",
          "In append(), compare expected with the stream's last revision before you change anything,"
              + " and add stored events to the stream. An empty stream is at revision -1, and ANY always"
              + " matches.",
          SOURCE);

  private static final Rule IDEMPOTENT =
      new Rule(
          "Idempotent Append",
          "A retried append writes nothing, and returns the same result as the original append.",
          "A client never received the result of its append, and retries. Which revision does the"
              + " retry expect, and what is the stream's revision now?",
          "In append(), check the event IDs before the expected revision, and return the stored"
              + " revision of the last ID. Compare IDs with equals(), and index them after a restart too.",
          SOURCE);

  private static final Rule DURABLE =
      new Rule(
          "Acknowledged Is Durable",
          "Once append() has returned, the appended events survive a crash.",
          "Is a frame already on disk after journal.write(), or only after journal.sync()?",
          "append() must pass all new events to journal.write(), and then call journal.sync().",
          "The Javadoc of Journal; ARCHITECTURE.md, design rule 2.");

  private static final Rule ATOMIC =
      new Rule(
          "All or Nothing",
          "After a crash, the store has either all events of an append or none of them.",
          "What is the largest unit that the journal writes atomically?",
          "append() must call journal.write() once, with exactly the new events.",
          "The Javadoc of Journal.");

  private static final Rule COPIES =
      new Rule(
          "Reads Return Copies",
          "A list that read() or readAll() has returned does not change when events are appended.",
          "A client is still looping over your result when another append arrives. Which list is"
              + " the client looping over?",
          "subList() and Collections.unmodifiableList() return views of the original list. Copy"
              + " the events into a new list.",
          "The Javadoc of EventStorage and of List.subList().");

  private static final Rule RECOVERY =
      new Rule(
          "Recovery",
          "After a restart, the store has exactly the events in the journal. Recovery writes none"
              + " of them again.",
          "Do the journal's frames hold each event once? Which fields must a new instance fill from them?",
          "append() writes only the new events. The constructor adds every event of every frame to"
              + " all indexes and counters, as append() does, but without writing to the journal.",
          "The Javadoc of Journal.");

  private static final Rule WRONG_REVISION =
      NO_GAPS.when(
          "The result of a valid append does not have the revision of the append's last event.",
          "How many events does this stream have now? Do other streams or rejected appends count?",
          "In append(), return the last event's revision in its stream, not a position or a count."
              + " Only an append whose events were stored makes a later append a retry.");

  private static final Rule WRONG_CONFLICT =
      EXPECTED.when(
          "The Conflict does not have the stream's current revision.",
          "What does the writer need to know before it tries again?",
          "In append(), put the revision of the stream's last event, or -1, into the Conflict.");

  private static final Rule NOT_SWALLOWED =
      DURABLE.when(
          "append() reported success although the journal had thrown an exception.",
          "What do you know about a frame when write() or sync() has thrown an exception?",
          "Let the journal's exception leave append(). The client retries if it gets no reply.");

  private enum Kind {
    APPEND,
    STALE_APPEND,
    ANY_APPEND,
    RETRY,
    CRASHING_APPEND,
    RESTART
  }

  private record Action(Kind kind, String stream, int dice) {}

  private record Request(String stream, long expected, List<String> ids) {}

  /**
   * Runs the learner's store on a simulated journal, and keeps the list of events that the store
   * should contain.
   */
  private static final class Run implements Journal {
    private final Function<Journal, EventStorage> factory;
    private final Story story;
    private final List<List<StoredEvent>> frames = new ArrayList<>();
    private final List<StoredEvent> expectedEvents = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();
    private EventStorage store;
    private int synced;
    private int callsUntilCrash;
    private int ids;

    Run(Attempt attempt, Story story) {
      this.factory = attempt.factory(EventStorage.class, Journal.class);
      this.story = story;
      store = factory.apply(this);
    }

    @Override
    public List<List<StoredEvent>> frames() {
      return List.copyOf(frames);
    }

    @Override
    public void write(List<StoredEvent> frame) {
      frames.add(List.copyOf(frame));
      maybeCrash();
    }

    @Override
    public void sync() {
      synced = frames.size();
      maybeCrash();
    }

    private void maybeCrash() {
      if (callsUntilCrash > 0 && --callsUntilCrash == 0) {
        throw new Outage();
      }
    }

    List<StoredEvent> stream(String stream) {
      return expectedEvents.stream().filter(event -> event.stream().equals(stream)).toList();
    }

    long revision(String stream) {
      return stream(stream).size() - 1L;
    }

    Request request(String stream, long expected, int events) {
      List<String> fresh = Stream.generate(() -> "e" + ++ids).limit(events).toList();
      requests.add(new Request(stream, expected, fresh));
      return requests.getLast();
    }

    private boolean matchesRevision(Request request) {
      return request.expected() == EventStorage.ANY
          || request.expected() == revision(request.stream());
    }

    private void recordExpected(Request request) {
      for (String id : request.ids()) {
        expectedEvents.add(
            new StoredEvent(
                expectedEvents.size(), request.stream(), revision(request.stream()) + 1, id));
      }
    }

    private List<String> journalIds() {
      return frames.stream().flatMap(List::stream).map(StoredEvent::id).toList();
    }

    /** Calls the store with new String objects, so that comparing IDs with == does not work. */
    private AppendOutcome send(Request request) {
      List<String> copies =
          request.ids().stream().map(id -> String.valueOf(id.toCharArray())).toList();
      return store.append(request.stream(), request.expected(), copies);
    }

    void append(Request request) {
      String stream = request.stream();
      story.add("append %s to %s, expecting %s", request.ids(), stream, describe(request));
      int written = journalIds().size();
      AppendOutcome outcome = send(request);
      String lastId = request.ids().getLast();
      Optional<StoredEvent> known =
          expectedEvents.stream().filter(e -> e.id().equals(lastId)).findAny();
      long revision = revision(stream);
      if (known.isPresent()) {
        IDEMPOTENT.expect(
            request.ids() + " is already stored, so the retry must get the original result",
            new AppendOutcome.Appended(known.get().revision()),
            outcome);
        requireUnchanged(IDEMPOTENT, "the retry", written);
        return;
      }
      String situation =
          stream + " is at revision " + revision + ", and the writer expects " + describe(request);
      if (!matchesRevision(request)) {
        Rule rule = outcome instanceof AppendOutcome.Conflict ? WRONG_CONFLICT : EXPECTED;
        rule.expect(situation, new AppendOutcome.Conflict(revision), outcome);
        requireUnchanged(EXPECTED, "the rejected append", written);
        return;
      }
      recordExpected(request);
      var appended = new AppendOutcome.Appended(revision(stream));
      if (outcome instanceof AppendOutcome.Conflict) {
        EXPECTED.expect(situation, appended, outcome);
      }
      WRONG_REVISION.expect(
          "the result must name the revision of " + lastId + " in " + stream, appended, outcome);
    }

    private void requireUnchanged(Rule rule, String call, int written) {
      List<String> journal = journalIds();
      rule.expect(
          "the events that " + call + " wrote to the journal",
          List.of(),
          journal.subList(written, journal.size()));
      compare(rule, "after " + call + ", readAll(0)", expectedEvents, store.readAll(0));
    }

    void read(Rule rule, String stream, int from) {
      compare(
          rule,
          "readAll(" + from + ")",
          expectedEvents.stream().skip(from).toList(),
          store.readAll(from));
      compare(
          rule,
          "read(" + stream + ", " + from + ")",
          stream(stream).stream().skip(from).toList(),
          store.read(stream, from));
    }

    /** Checks that the result of a read does not change when {@code stream} grows. */
    void requireCopy(String call, String stream, Supplier<List<StoredEvent>> read) {
      List<StoredEvent> result = read.get();
      COPIES.require(result != null, "%s: expected a list, got null", call);
      List<String> before = ids(result);
      story.add("%s returns %s, and the client keeps the list", call, before);
      append(request(stream, revision(stream), 1));
      String view = "the list that " + call + " returned, after the next append";
      try {
        COPIES.expect(view, before, ids(result));
      } catch (ConcurrentModificationException _) {
        throw new Violation(
            COPIES, view + ": expected " + before + ", got a ConcurrentModificationException");
      }
    }

    /** Simulates a power failure in which the first {@code survivors} unsynced frames survive. */
    void restart(int survivors) {
      List<String> written = journalIds();
      frames.subList(Math.min(frames.size(), synced + survivors), frames.size()).clear();
      synced = frames.size();
      callsUntilCrash = 0;
      story.add(
          "the power fails; the journal then has the frames %s",
          frames.stream().map(StoreWeek::ids).toList());
      List<String> kept = journalIds();
      List<String> lost = ids(expectedEvents).stream().filter(id -> !kept.contains(id)).toList();
      DURABLE.require(
          lost.isEmpty(),
          "append() acknowledged %s without %s: expected %s in the journal, got %s",
          lost,
          written.containsAll(lost) ? "a sync() after the write()" : "passing them to write()",
          ids(expectedEvents),
          kept);
      store = factory.apply(this);
      RECOVERY.expect("the constructor must not write events. The journal", kept, journalIds());
    }

    /**
     * Starts a valid append and simulates a crash during it. The append is then retried.
     *
     * @param call which journal call crashes (1 for the first call)
     * @param survivors the number of unsynced frames that survive the crash
     */
    void crashDuring(Request request, int call, int survivors) {
      story.add("append %s to %s, but a crash prevents the reply", request.ids(), request.stream());
      callsUntilCrash = call;
      boolean acknowledged = false;
      try {
        acknowledged = send(request) instanceof AppendOutcome.Appended;
      } catch (Outage _) {
        // The client receives no reply, and does not know whether the events were stored.
      }
      boolean swallowed = acknowledged && callsUntilCrash == 0;
      restart(survivors);
      List<String> stored = journalIds().stream().skip(expectedEvents.size()).toList();
      ATOMIC.require(
          stored.isEmpty() || stored.equals(request.ids()),
          "the new events in the journal: expected %s or none, got %s",
          request.ids(),
          stored);
      if (swallowed) {
        NOT_SWALLOWED.expect("the new events in the journal", request.ids(), stored);
      }
      if (!stored.isEmpty()) {
        recordExpected(request);
      }
      read(RECOVERY, request.stream(), 0);
      append(request);
    }
  }

  private StoreWeek() {}

  static Week week() {
    return new Week(
        9,
        "An event store's append",
        "MyStore",
        3,
        List.of(
            Step.example("append", "numbers its events", attempt -> runWithSampleEvents(attempt)),
            Step.example("read", "reads one stream or all streams", StoreWeek::read),
            Step.example("expect", "rejects a stale writer", StoreWeek::expect),
            Step.example("retry", "recognizes a retry", StoreWeek::retry),
            Step.story("restart", "recovers from its journal", StoreWeek::restart),
            Step.story("torn", "survives a crash at any point of an append", StoreWeek::torn),
            Step.seeds("power-failures", "never loses or duplicates events", StoreWeek::seeds)));
  }

  private static String describe(Request request) {
    if (request.expected() == EventStorage.ANY) {
      return "ANY";
    }
    return request.expected() == EventStorage.NO_STREAM
        ? "NO_STREAM"
        : "revision " + request.expected();
  }

  private static String describe(StoredEvent event) {
    return "position "
        + event.position()
        + ", revision "
        + event.revision()
        + " of "
        + event.stream();
  }

  private static List<String> ids(List<StoredEvent> events) {
    return events.stream().map(StoredEvent::id).toList();
  }

  /** Reports wrong events by their IDs, or else the first event that has wrong numbers. */
  private static void compare(
      Rule rule, String call, List<StoredEvent> expected, @Nullable List<StoredEvent> actual) {
    if (actual == null) {
      throw new Violation(rule, call + ": expected " + ids(expected) + ", got null");
    }
    if (!expected.equals(actual)) {
      rule.expect(call + " returned the wrong events", ids(expected), ids(actual));
      for (int i = 0; i < expected.size(); i++) {
        rule.expect(
            call + " returned " + expected.get(i).id() + " with the wrong numbers or stream",
            describe(expected.get(i)),
            describe(actual.get(i)));
      }
    }
  }

  private static Run runWithSampleEvents(Attempt attempt) {
    attempt.story().clear();
    var run = new Run(attempt, attempt.story());
    run.append(run.request("order-1", EventStorage.NO_STREAM, 1));
    run.append(run.request("order-2", EventStorage.ANY, 2));
    run.append(run.request("order-1", 0, 2));
    return run;
  }

  private static void read(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    for (int from : List.of(0, 1, 2, 3, 5, 9)) {
      for (String stream : List.of("order-1", "order-2", "order-9", "order")) {
        run.read(NO_GAPS, stream, from);
      }
    }
    for (int from : List.of(0, 1)) {
      run.requireCopy("readAll(" + from + ")", "order-2", () -> run.store.readAll(from));
      run.requireCopy(
          "read(order-1, " + from + ")", "order-1", () -> run.store.read("order-1", from));
    }
    run.requireCopy("read(order-9, 0)", "order-9", () -> run.store.read("order-9", 0));
  }

  private static void expect(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    for (long expected : List.of(EventStorage.NO_STREAM, 1L, 3L, 2L, EventStorage.ANY)) {
      run.append(run.request("order-1", expected, 1));
    }
    run.append(run.request("order-3", 0, 1));
    run.append(run.request("order-3", EventStorage.NO_STREAM, 1));
  }

  private static void retry(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    List.copyOf(run.requests).forEach(run::append);
    // A rejected append stores nothing, so its IDs are still new when the writer tries again.
    Request stale = run.request("order-1", 0, 2);
    run.append(stale);
    run.append(new Request("order-1", 2, stale.ids()));
    run.append(stale);
  }

  private static void restart(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    for (int round = 0; round < 2; round++) {
      run.restart(0);
      run.read(RECOVERY, "order-1", 0);
      List.copyOf(run.requests).forEach(run::append);
      run.append(run.request("order-2", run.revision("order-2"), 1));
      run.read(RECOVERY, "order-2", 0);
    }
  }

  private static void torn(Attempt attempt) {
    for (int call = 1; call <= 4; call++) {
      for (int survivors = 0; survivors <= 2; survivors++) {
        Run run = runWithSampleEvents(attempt);
        run.crashDuring(run.request("order-1", 2, 3), call, survivors);
      }
    }
  }

  private static void seeds(Attempt attempt) {
    Seeds.run(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        random ->
            Stream.generate(() ->
                    new Action(
                        Kind.values()[random.nextInt(Kind.values().length)],
                        "order-" + random.nextInt(3),
                        random.nextInt(1000)))
                .limit(20)
                .toList(),
        (_, plan, story) -> {
          var run = new Run(attempt, story);
          for (Action action : plan) {
            act(run, action);
            run.read(
                action.kind() == Kind.RESTART ? RECOVERY : NO_GAPS,
                action.stream(),
                action.dice() % 4);
          }
        });
  }

  private static void act(Run run, Action action) {
    String stream = action.stream();
    int events = 1 + action.dice() % 3;
    long revision = run.revision(stream);
    switch (action.kind()) {
      case APPEND -> run.append(run.request(stream, revision, events));
      case STALE_APPEND -> run.append(run.request(stream, action.dice() % 5 - 1, events));
      case ANY_APPEND -> run.append(run.request(stream, EventStorage.ANY, events));
      case RETRY -> {
        if (!run.requests.isEmpty()) {
          run.append(run.requests.get(action.dice() % run.requests.size()));
        }
      }
      case CRASHING_APPEND ->
          run.crashDuring(
              run.request(stream, revision, events), 1 + action.dice() % 4, action.dice() % 5 / 2);
      case RESTART -> run.restart(0);
    }
  }
}
