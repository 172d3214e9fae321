package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.store.AppendOutcome;
import dev.trimaran.learn.store.EventStorage;
import dev.trimaran.learn.store.Journal;
import dev.trimaran.learn.store.StoredEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Week 9: appending events to an event store. */
final class StoreWeek {

  private static final String SOURCE = "docs/internals/events.md, \"Deciding on an append\".";

  private static final Rule NO_GAPS =
      new Rule(
          "No Gaps",
          "An event has a position in the whole store and a revision in its stream. Both start"
              + " at 0 and have no gaps, and reads return events in that order.",
          "Which position and revision does the next event get? What does a read beyond the end of"
              + " a stream return?",
          "append() assigns the positions and revisions. After a restart, the constructor must"
              + " recover the same numbers from the journal.",
          "docs/events/README.md, \"Appending and reading events\".");

  private static final Rule EXPECTED =
      new Rule(
          "Expected Revision",
          "An append succeeds if and only if the stream is at the revision that the writer"
              + " expects.",
          "Two writers have read a stream at the same revision, and the first one has appended."
              + " What has changed in the stream since the second writer read it?",
          "In append(), compare the expected revision with the stream's revision before you write."
              + " An empty stream is at revision -1.",
          SOURCE);

  private static final Rule IDEMPOTENT =
      new Rule(
          "Idempotent Append",
          "A retried append writes nothing, and returns the same result as the original append.",
          "A client never received the result of its append, and retries. Which revision does the"
              + " retry expect, and what is the stream's revision now?",
          "In append(), should you check the event IDs or the expected revision first? Does the"
              + " store still know the IDs after a restart?",
          SOURCE);

  private static final Rule DURABLE =
      new Rule(
          "Acknowledged Is Durable",
          "Once append() has returned, the appended events survive a crash.",
          "Is a frame already on disk after journal.write(), or only after journal.sync()?",
          "Check the last call that append() makes to the journal.",
          "The Javadoc of Journal; ARCHITECTURE.md, design rule 2.");

  private static final Rule ATOMIC =
      new Rule(
          "All or Nothing",
          "After a crash, the store has either all events of an append or none of them.",
          "What is the largest unit that the journal writes atomically?",
          "Count the calls to journal.write() in append().",
          "The Javadoc of Journal.");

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

    void append(Request request) {
      story.add(
          "append %s to %s with expected revision %d",
          request.ids(), request.stream(), request.expected());
      AppendOutcome outcome = store.append(request.stream(), request.expected(), request.ids());
      String lastId = request.ids().getLast();
      Optional<StoredEvent> known =
          expectedEvents.stream().filter(e -> e.id().equals(lastId)).findAny();
      if (known.isPresent()) {
        IDEMPOTENT.expect(
            "the result", new AppendOutcome.Appended(known.get().revision()), outcome);
        IDEMPOTENT.expect("all events", expectedEvents, store.readAll(0));
      } else if (matchesRevision(request)) {
        recordExpected(request);
        Rule rule = outcome instanceof AppendOutcome.Conflict ? EXPECTED : NO_GAPS;
        rule.expect("the result", new AppendOutcome.Appended(revision(request.stream())), outcome);
      } else {
        EXPECTED.expect(
            "the result", new AppendOutcome.Conflict(revision(request.stream())), outcome);
        EXPECTED.expect("all events", expectedEvents, store.readAll(0));
      }
    }

    void read(String stream, int from) {
      NO_GAPS.expect(
          "readAll(" + from + ")",
          expectedEvents.stream().skip(from).toList(),
          store.readAll(from));
      NO_GAPS.expect(
          "read(" + stream + ", " + from + ")",
          stream(stream).stream().skip(from).toList(),
          store.read(stream, from));
    }

    /** Simulates a power failure in which the first {@code survivors} unsynced frames survive. */
    void restart(int survivors) {
      frames.subList(Math.min(frames.size(), synced + survivors), frames.size()).clear();
      synced = frames.size();
      callsUntilCrash = 0;
      story.add("the power fails; the journal then has %s", frames());
      int kept = frames.stream().mapToInt(List::size).sum();
      DURABLE.require(
          kept >= expectedEvents.size(),
          "the journal has %d of %d events",
          kept,
          expectedEvents.size());
      store = factory.apply(this);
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
      try {
        store.append(request.stream(), request.expected(), request.ids());
      } catch (Outage _) {
        // Expected. Whether or not the call finished, the client is assumed to have received no
        // reply.
      }
      restart(survivors);
      int more = frames.stream().mapToInt(List::size).sum() - expectedEvents.size();
      ATOMIC.require(
          more == 0 || more == request.ids().size(),
          "the journal has %d of the %d events of the interrupted append",
          more,
          request.ids().size());
      if (more > 0) {
        recordExpected(request);
      }
      read(request.stream(), 0);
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
    for (int from : List.of(0, 2, 5, 9)) {
      run.read("order-1", from);
      run.read("order-9", from);
    }
    List<StoredEvent> earlier = run.store.readAll(0);
    run.append(run.request("order-2", 1, 1));
    NO_GAPS.expect(
        "the size of a list that was returned earlier (an append must not change it)",
        5,
        earlier.size());
  }

  private static void expect(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    for (long expected : List.of(EventStorage.NO_STREAM, 1L, 3L, 2L)) {
      run.append(run.request("order-1", expected, 1));
    }
    run.append(run.request("order-3", 0, 1));
  }

  private static void retry(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    List.copyOf(run.requests).forEach(run::append);
  }

  private static void restart(Attempt attempt) {
    Run run = runWithSampleEvents(attempt);
    run.restart(0);
    run.read("order-1", 0);
    List.copyOf(run.requests).forEach(run::append);
    run.append(run.request("order-2", 1, 1));
    run.read("order-2", 0);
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
            run.read(action.stream(), action.dice() % 4);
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
