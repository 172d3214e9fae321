package dev.trimaran.learn.week;

import static java.util.Objects.requireNonNull;

import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.views.ReadSide;
import dev.trimaran.learn.views.Recorded;
import dev.trimaran.learn.views.Tables;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Week 12: eventual consistency, and rebuilding a table while the old table stays in use. */
final class RebuildWeek {

  private static final String SOURCE = "docs/internals/toolkit.md, on rebuilding a read model.";
  private static final String VOGELS = "W. Vogels, \"Eventually Consistent\": client-side models.";

  private static final Rule TRUE_ANSWER =
      new Rule(
          "True as of Its Position",
          "An answer may be stale, but it must reflect exactly the events up to its position.",
          "Do the count and the position come from the same table, and from the same commit?",
          "In work(), keep a separate checkpoint for each table, and commit the checkpoint together"
              + " with that table's rows.",
          SOURCE);

  private static final Rule OWN_WRITES =
      new Rule(
          "Read Your Writes",
          "A query never returns an answer from before the position that the client requests.",
          "A client has just reserved a seat. How can the client avoid an answer that does not"
              + " include that reservation yet?",
          "In query(), compare the parameter atLeast with the checkpoint of the active table.",
          VOGELS);

  private static final Rule MONOTONIC =
      new Rule(
          "Monotonic Reads",
          "Answers never go back in time: their position never decreases.",
          "Which table serves queries during a rebuild? Which position has the new table reached"
              + " when it starts to serve queries?",
          "rebuild() must not modify the active table. work() must swap the tables in one commit,"
              + " and only after the new table has caught up.",
          VOGELS);

  private static final Rule EVENTUALLY =
      new Rule(
          "Eventually Consistent",
          "The active table keeps processing new events, even during a rebuild.",
          "Suppose the rebuild takes an hour. Do clients see new reservations during that time?",
          "During a rebuild, work() must apply events to both the active table and the new table.",
          VOGELS);

  private static final Rule SMALL_STEPS =
      new Rule(
          "Small Steps",
          "work() reads at most two pages per call. query() and rebuild() read no pages.",
          "Suppose there are a billion events. How long would one call take?",
          "Look for a loop that calls page().",
          SOURCE);

  private static final Rule REBUILT =
      new Rule(
          "A Rebuild Ends",
          "After a rebuild, the counts are correct and only one table of counts remains.",
          "After a crash, how does the new instance know that a rebuild is in progress? Does a"
              + " rebuild always start with an empty table?",
          "Record in the database which table is active and which is being built. Drop leftover"
              + " tables.",
          SOURCE);

  /**
   * The error that the test adds to every count before a rebuild, to simulate a bug in an earlier
   * release.
   */
  private static final long INJECTED_ERROR = 1000;

  private static final int PAGE_SIZE = 3;

  private enum Kind {
    WORK,
    APPEND,
    CRASH_BEFORE,
    CRASH_AFTER,
    REBUILD
  }

  private record Action(Kind kind, int dice) {}

  private static final class Run implements ReadSide.Context {
    private final Function<ReadSide.Context, ReadSide> factory;
    private final ShowEventLog season;
    private final Story story;
    private final Database database;
    private ReadSide side;
    private int pagesLeft;
    private long seen = -1;

    Run(Attempt attempt, long seed, int events, Story story) {
      this.factory = attempt.factory(ReadSide.class, ReadSide.Context.class);
      this.season = new ShowEventLog(seed);
      this.story = story;
      database = new Database(story);
      side = factory.apply(this);
      append(events);
    }

    @Override
    public Tables tables() {
      return database;
    }

    @Override
    public List<Recorded> page(long fromPosition) {
      SMALL_STEPS.require(--pagesLeft >= 0, "a single call read too many pages");
      return season.page(fromPosition, PAGE_SIZE);
    }

    void append(int events) {
      season.appendRandomEvents(events);
      story.add("the store has events up to position %d", season.size() - 1);
    }

    void work() {
      pagesLeft = 2;
      story.add("work");
      try {
        side.work();
      } finally {
        pagesLeft = 0;
      }
    }

    void rebuild() {
      story.add("a bug has added %d to all counts, so rebuild is called", INJECTED_ERROR);
      sold()
          .forEach(name ->
              requireNonNull(database.tables.get(name))
                  .replaceAll((_, count) -> count + INJECTED_ERROR));
      side.rebuild();
    }

    private List<String> sold() {
      return database.tables.keySet().stream().filter(name -> name.startsWith("sold")).toList();
    }

    void crash(int commit, boolean afterwards) {
      database.runWithOutage(commit, afterwards, this::work);
      story.add("the process crashes and restarts");
      side = factory.apply(this);
    }

    /**
     * Queries every show and checks the answers. Returns whether all counts are exact, that is,
     * none of them still includes {@link #INJECTED_ERROR}.
     */
    boolean queryAll() {
      boolean allCorrect = true;
      for (String show : ShowEventLog.SHOWS) {
        Optional<ReadSide.Answer> found = side.query(show, -1);
        MONOTONIC.require(
            found.isPresent(), "no answer for %s, although the query accepts any position", show);
        ReadSide.Answer answer = found.orElseThrow();
        long position = answer.position();
        MONOTONIC.require(position >= seen, "the position decreased from %d to %d", seen, position);
        TRUE_ANSWER.require(
            position < season.size(), "position %d is beyond the last event", position);
        seen = position;
        long expected = season.hall(show, position).sold();
        TRUE_ANSWER.require(
            answer.sold() >= expected && (answer.sold() - expected) % INJECTED_ERROR == 0,
            "%s has sold %d seats at position %d, but the answer is %d",
            show,
            expected,
            position,
            answer.sold());
        allCorrect &= answer.sold() == expected;
      }
      return allCorrect;
    }

    void ownWrites() {
      queryAll();
      OWN_WRITES.expect(
          "whether position " + seen + " gets an answer",
          true,
          side.query("aida", seen).isPresent());
      OWN_WRITES.expect(
          "the answer for position " + (seen + 1), Optional.empty(), side.query("aida", seen + 1));
    }

    /**
     * Calls {@code work} until the read model has caught up and is correct. Fails if that takes
     * more calls than two passes over all events should need.
     */
    void awaitConvergence() {
      boolean done = false;
      for (int round = 0; round < 2 * season.size() / PAGE_SIZE + 6; round++) {
        work();
        done = queryAll();
        if (done && seen == season.size() - 1 && sold().size() <= 1) {
          return;
        }
      }
      EVENTUALLY.expect("the position after many calls to work()", season.size() - 1L, seen);
      REBUILT.require(done, "the counts are still wrong after many calls to work()");
      throw new Violation(REBUILT, "more than one table of counts remains: " + sold());
    }
  }

  private RebuildWeek() {}

  static Week week() {
    return new Week(
        12,
        "Rebuilds and eventual consistency",
        "MyReadSide",
        4,
        List.of(
            Step.example(
                "empty",
                "answers queries before the first event",
                attempt -> run(attempt, 0).queryAll()),
            Step.example(
                "catch-up",
                "catches up with the events",
                attempt -> run(attempt, 10).awaitConvergence()),
            Step.example("own-writes", "lets a client wait for its write", RebuildWeek::ownWrites),
            Step.story("rebuild", "serves queries during a rebuild", RebuildWeek::rebuild),
            Step.story("interrupted", "resumes a rebuild after a crash", RebuildWeek::interrupted),
            Step.seeds("no-downtime", "stays correct under random faults", RebuildWeek::seeds)));
  }

  private static Run run(Attempt attempt, int events) {
    attempt.story().clear();
    return new Run(attempt, 1, events, attempt.story());
  }

  private static void ownWrites(Attempt attempt) {
    Run run = run(attempt, 5);
    for (int round = 0; round < 3; round++) {
      run.ownWrites();
      run.work();
    }
  }

  private static void rebuild(Attempt attempt) {
    Run run = run(attempt, 30);
    run.awaitConvergence();
    run.rebuild();
    for (int round = 0; round < 4; round++) {
      run.queryAll();
      run.append(1);
      run.work();
      run.queryAll();
      EVENTUALLY.expect("the position", run.season.size() - 1L, run.seen);
    }
    run.awaitConvergence();
  }

  private static void interrupted(Attempt attempt) {
    for (int round = 0; round < 5; round++) {
      for (int moment = 0; moment < 8; moment++) {
        Run run = run(attempt, 10);
        run.awaitConvergence();
        run.rebuild();
        for (int i = 0; i < round; i++) {
          run.work();
        }
        run.crash(1 + moment / 2, moment % 2 == 0);
        run.queryAll();
        run.awaitConvergence();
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
                        Kind.values()[
                            random.nextInt(2 * Kind.values().length - 1) % Kind.values().length],
                        random.nextInt(4)))
                .limit(25)
                .toList(),
        (seed, plan, story) -> {
          var run = new Run(attempt, seed, 8, story);
          for (Action action : plan) {
            switch (action.kind()) {
              case WORK -> run.work();
              case APPEND -> run.append(1 + action.dice());
              case CRASH_BEFORE -> run.crash(1 + action.dice(), false);
              case CRASH_AFTER -> run.crash(1 + action.dice(), true);
              case REBUILD -> run.rebuild();
            }
            run.ownWrites();
          }
          run.awaitConvergence();
        });
  }
}
