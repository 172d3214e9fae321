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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
          "Which events up to this position change the count? Do the count and the position come from"
              + " the same table and commit?",
          "In work(), check how each event changes a count, and commit each table's own checkpoint"
              + " with its rows. query() must read both for the active table, which must never be dropped.",
          SOURCE);

  private static final Rule OLD_CHECKPOINT =
      TRUE_ANSWER.when(
          "After another rebuild(), a count is wrong, and work() has not read from position 0 again.",
          "If you reuse a table's name, what happens to its checkpoint when you drop the table?",
          "In rebuild(), set the new table's checkpoint to -1, in the commit that drops the"
              + " half-built table.");

  private static final Rule OWN_WRITES =
      new Rule(
          "Read Your Writes",
          "A query returns an answer if and only if the active table has reached the position that"
              + " the client requests.",
          "A client has just reserved a seat. How can the client avoid an answer that does not"
              + " include that reservation yet?",
          "In query(), compare the parameter atLeast with the checkpoint of the active table, which"
              + " is -1 before the first event. A show without a row has sold 0 seats.",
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

  private static final Rule CATCHES_UP =
      EVENTUALLY.when(
          "work() asked for a negative position, or the answers did not reach the last event.",
          "Where does the next page start? Does a page without reservations move the checkpoint?",
          "In work(), read the page at the checkpoint plus one, and commit the position of its last"
              + " event.");

  private static final Rule TABLE_NAMES =
      new Rule(
          "Table Names",
          "Counts are stored in tables whose names start with \"sold\", and everything else in"
              + " other tables.",
          "The grader damages every row of those tables before a rebuild. Which rows are they?",
          "Check the table name of each Put in work() and rebuild().",
          "The Javadoc of ReadSide.");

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
          "Record in the database which table is active and which is being built. rebuild() starts an"
              + " empty table whose checkpoint is -1, and work() must fill that table and make it active.",
          SOURCE);

  private static final Rule NO_LEFTOVERS =
      REBUILT.when(
          "More than one table of counts remains after a rebuild.",
          "Which commit drops the old table? Which one drops the table of an abandoned rebuild?",
          "Drop a table in the same commit that stops referring to it, in work() and rebuild().");

  private static final Rule NEVER_SWAPPED =
      REBUILT.when(
          "After a rebuild, the answers are still damaged, and more than one table of counts exists.",
          "Does the new table start empty, catch up and become active? Is the rebuild known after a crash?",
          "In work(), swap as soon as the two checkpoints are equal. Keep the rebuild's state in the"
              + " database, not in a field.");

  private static final Rule KEPT_HALF_BUILT =
      REBUILT.when(
          "rebuild() was called while a second table of counts existed, and the answers stayed damaged.",
          "The code with the bug also wrote the half-built table. Can you trust its rows?",
          "In rebuild(), drop the half-built table, and start again from checkpoint -1.");

  /**
   * The error that the test adds to every count before a rebuild, to simulate a bug in an earlier
   * release.
   */
  private static final long INJECTED_ERROR = 1000;

  private static final int PAGE_SIZE = 3;

  /** One page for the active table, and one for the table that is being built. */
  private static final int MAX_PAGES = 2;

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
    private boolean working;
    private int pagesRead;
    private int rebuilds;

    /** Whether the last call to {@code rebuild} found a second table of counts. */
    private boolean halfBuiltAtRebuild;

    /** Whether the page at position 0 has been read since the last call to {@code rebuild}. */
    private boolean readFirstPage;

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
      SMALL_STEPS.require(
          working, "page(%d) was called outside work(): expected 0 pages, got 1", fromPosition);
      SMALL_STEPS.require(
          ++pagesRead <= MAX_PAGES,
          "one call to work() read too many pages: expected at most %d, got %d",
          MAX_PAGES,
          pagesRead);
      CATCHES_UP.require(
          fromPosition >= 0,
          "page() must start after the checkpoint: expected a position of at least 0, got %d",
          fromPosition);
      readFirstPage |= fromPosition == 0;
      return season.page(fromPosition, PAGE_SIZE);
    }

    void append(int events) {
      season.appendRandomEvents(events);
      story.add("the store has events up to position %d", season.size() - 1);
    }

    void work() {
      working = true;
      pagesRead = 0;
      story.add("work");
      try {
        int commits = database.commits();
        side.work();
        if (story.isRecording() && database.commits() == commits) {
          story.markMinor();
        }
      } finally {
        working = false;
      }
    }

    void rebuild() {
      story.add("a bug has added %d to all counts, so rebuild is called", INJECTED_ERROR);
      sold()
          .forEach(name ->
              requireNonNull(database.tables.get(name))
                  .replaceAll((_, count) -> count + INJECTED_ERROR));
      rebuilds++;
      readFirstPage = false;
      halfBuiltAtRebuild = sold().size() > 1;
      side.rebuild();
    }

    private List<String> sold() {
      return database.tables.keySet().stream().filter(name -> name.startsWith("sold")).toList();
    }

    void crash(int commit, boolean afterwards) {
      crashDuring(this::work, commit, afterwards);
    }

    void crashDuring(Runnable call, int commit, boolean afterwards) {
      database.runWithOutage(commit, afterwards, call);
      story.add("the process crashes and restarts");
      side = factory.apply(this);
    }

    /** Queries a show with a position that the active table is known to have reached. */
    private ReadSide.Answer answer(String show, long atLeast) {
      Optional<ReadSide.Answer> found = side.query(show, atLeast);
      OWN_WRITES.require(
          found != null && found.isPresent(),
          "query(%s, %d) when the table has reached position %d: expected an answer, got %s",
          show,
          atLeast,
          seen,
          found);
      return found.orElseThrow();
    }

    /**
     * Queries every show and checks the answers. Returns whether all counts are exact, that is,
     * none of them still includes {@link #INJECTED_ERROR}.
     */
    boolean queryAll() {
      boolean allCorrect = true;
      for (String show : ShowEventLog.SHOWS) {
        ReadSide.Answer answer = answer(show, -1);
        long position = answer.position();
        requirePossible(position);
        seen = position;
        long expected = season.hall(show, position).sold();
        long error = answer.sold() - expected;
        boolean skippedEvents =
            rebuilds > 1 && !readFirstPage && answer.sold() < INJECTED_ERROR / 2;
        Rule rule = skippedEvents ? OLD_CHECKPOINT : TRUE_ANSWER;
        rule.require(
            error == 0 || (rebuilds > 0 && error > 0 && error % INJECTED_ERROR == 0),
            "the seats sold for %s as of position %d: expected %d, got %d%s",
            show,
            position,
            expected,
            answer.sold(),
            rebuilds > 0 && answer.sold() > INJECTED_ERROR / 2
                ? ", which also includes the damage from before the rebuild"
                : "");
        allCorrect &= error == 0;
      }
      return allCorrect;
    }

    private void requirePossible(long position) {
      MONOTONIC.require(
          position >= seen,
          "an answer is older than an earlier answer: expected position %d or later, got %d",
          seen,
          position);
      TABLE_NAMES.require(
          rebuilds == 0 || position < INJECTED_ERROR - 1,
          "a checkpoint is stored in one of %s, and was damaged with the counts: expected position"
              + " %d, got %d",
          sold(),
          seen,
          position);
      TRUE_ANSWER.require(
          position < season.size(),
          "an answer's position is that of its last event: expected at most %d, got %d",
          season.size() - 1,
          position);
    }

    void ownWrites() {
      queryAll();
      OWN_WRITES.expect(
          "query(aida, " + seen + ") when the table is at exactly that position",
          answer("aida", -1),
          answer("aida", seen));
      OWN_WRITES.expect(
          "query(aida, " + (seen + 1) + ") when the table is only at position " + seen,
          Optional.empty(),
          side.query("aida", seen + 1));
    }

    /**
     * Calls {@code work} until the read model has caught up and is correct. Fails if that takes
     * more calls than two passes over all events should need.
     */
    void awaitConvergence() {
      int rounds = 2 * season.size() / PAGE_SIZE + 6;
      boolean correct = false;
      for (int round = 0; round < rounds; round++) {
        work();
        correct = queryAll();
        if (correct && seen == season.size() - 1 && sold().size() <= 1) {
          TABLE_NAMES.require(
              !sold().isEmpty() || trueCounts().values().stream().allMatch(count -> count == 0),
              "the counts are not in a table of counts: expected a name that starts with \"sold\","
                  + " got %s",
              database.tables.keySet());
          return;
        }
      }
      String after = "after " + rounds + " calls to work()";
      CATCHES_UP.expect("the position " + after, season.size() - 1L, seen);
      if (!correct) {
        Map<String, Long> answers = new TreeMap<>();
        ShowEventLog.SHOWS.forEach(show -> answers.put(show, answer(show, -1).sold()));
        throw new Violation(
            damageCause(),
            "the answers still include the damage "
                + after
                + ": expected "
                + trueCounts()
                + ", got "
                + answers
                + " from the tables "
                + sold());
      }
      if (rebuilds == 0) {
        throw new Violation(TABLE_NAMES, "expected one table of counts, got " + sold());
      }
      throw new Violation(NO_LEFTOVERS, "expected one table of counts, got " + sold());
    }

    private Map<String, Long> trueCounts() {
      Map<String, Long> counts = new TreeMap<>();
      ShowEventLog.SHOWS.forEach(show -> counts.put(show, season.hall(show, seen).sold()));
      return counts;
    }

    private Rule damageCause() {
      if (sold().size() > 1) {
        return NEVER_SWAPPED;
      }
      return halfBuiltAtRebuild ? KEPT_HALF_BUILT : REBUILT;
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
      run.ownWrites();
      EVENTUALLY.expect(
          "the active table did not apply the new event during the rebuild. Its position",
          run.season.size() - 1L,
          run.seen);
    }
    run.awaitConvergence();
    // A solution that alternates between two tables now reuses the first table's checkpoint.
    run.rebuild();
    run.awaitConvergence();
  }

  /** Calls {@code rebuild} during a rebuild, with and without a crash inside that second call. */
  private static void startOver(Attempt attempt) {
    for (int moment = -1; moment < 6; moment++) {
      Run run = run(attempt, 15);
      run.awaitConvergence();
      run.rebuild();
      for (int i = 0; i < 3; i++) {
        run.work();
      }
      if (moment >= 0) {
        run.crashDuring(run::rebuild, 1 + moment / 2, moment % 2 == 0);
        for (int i = 0; i < 3; i++) {
          run.work();
          run.queryAll();
        }
      }
      // The caller of an interrupted rebuild() got no reply, and therefore calls it again.
      run.rebuild();
      run.awaitConvergence();
    }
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
    startOver(attempt);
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
