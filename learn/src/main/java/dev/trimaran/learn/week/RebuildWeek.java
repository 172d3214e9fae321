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

/** Week 12: eventual consistency, and a rebuild beside the table in use. */
final class RebuildWeek {

  private static final String SOURCE = "docs/internals/toolkit.md, \"Rebuilds\".";
  private static final String VOGELS = "W. Vogels, \"Eventually Consistent\": client-side models.";

  private static final Rule TRUE_ANSWER =
      new Rule(
          "True as of Its Position",
          "An answer may be old, but it is the fold of the events up to its position.",
          "Do the count and the position come from the same table, and from the same commit?",
          "work: each table needs a checkpoint of its own, which is committed with its rows.",
          SOURCE);

  private static final Rule OWN_WRITES =
      new Rule(
          "Read Your Writes",
          "A query gets no answer from before the position that it names.",
          "A client has just reserved a seat. How does it avoid a table that lacks it?",
          "query: compare atLeast with the checkpoint.",
          VOGELS);

  private static final Rule MONOTONIC =
      new Rule(
          "Monotonic Reads",
          "What could be read once can be read again: the position never falls.",
          "Which table answers during a rebuild? How far is the new one when it takes over?",
          "rebuild must leave the table in use alone. work swaps, in one commit, and not too early.",
          VOGELS);

  private static final Rule EVENTUALLY =
      new Rule(
          "Eventually Consistent",
          "The table in use keeps following the events, also during a rebuild.",
          "The rebuild takes an hour. What do clients see of new reservations meanwhile?",
          "work has two tables to advance.",
          VOGELS);

  private static final Rule SMALL_STEPS =
      new Rule(
          "Small Steps",
          "work reads two pages at most; a query and the call of rebuild read none.",
          "There are a billion events. How long may one call take?",
          "Look for a loop around page.",
          SOURCE);

  private static final Rule REBUILT =
      new Rule(
          "A Rebuild Ends",
          "After a rebuild the counts are right, and only one table of them is left.",
          "After a crash, how does the new object know of the rebuild? What does a rebuild start on?",
          "Keep in the database which table is in use and which is being built. Drop leftovers.",
          SOURCE);

  /** What a wrong release has added to the counts. */
  private static final long DAMAGE = 1000;

  private static final int PAGE = 3;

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
    private final Season season;
    private final Story story;
    private final Database database;
    private ReadSide side;
    private int pagesLeft;
    private long seen = -1;

    Run(Attempt attempt, long seed, int events, Story story) {
      this.factory = attempt.factory(ReadSide.class, ReadSide.Context.class);
      this.season = new Season(seed);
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
      SMALL_STEPS.require(--pagesLeft >= 0, "one call reads more pages than it may");
      return season.page(fromPosition, PAGE);
    }

    void append(int events) {
      season.grow(events);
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
      story.add("a bug has added %d to all counts; rebuild", DAMAGE);
      sold()
          .forEach(name ->
              requireNonNull(database.tables.get(name)).replaceAll((_, count) -> count + DAMAGE));
      side.rebuild();
    }

    private List<String> sold() {
      return database.tables.keySet().stream().filter(name -> name.startsWith("sold")).toList();
    }

    void crash(int commit, boolean afterwards) {
      database.failing(commit, afterwards, this::work);
      story.add("the process crashes, and starts again");
      side = factory.apply(this);
    }

    /** Queries every show; returns whether no answer is damaged. */
    boolean look() {
      boolean whole = true;
      for (String show : Season.SHOWS) {
        Optional<ReadSide.Answer> found = side.query(show, -1);
        MONOTONIC.require(found.isPresent(), "no answer for %s, though any would do", show);
        ReadSide.Answer answer = found.orElseThrow();
        long position = answer.position();
        MONOTONIC.require(position >= seen, "the position fell from %d to %d", seen, position);
        TRUE_ANSWER.require(position < season.size(), "there is no position %d", position);
        seen = position;
        long right = season.hall(show, position).sold();
        TRUE_ANSWER.require(
            answer.sold() >= right && (answer.sold() - right) % DAMAGE == 0,
            "%s has sold %d at position %d, and the answer is %d",
            show,
            right,
            position,
            answer.sold());
        whole &= answer.sold() == right;
      }
      return whole;
    }

    void ownWrites() {
      look();
      OWN_WRITES.expect("an answer at " + seen, true, side.query("aida", seen).isPresent());
      OWN_WRITES.expect(
          "the answer for position " + (seen + 1), Optional.empty(), side.query("aida", seen + 1));
    }

    /** Works for as long as two passes over the events would take. */
    void settle() {
      boolean done = false;
      for (int round = 0; round < 2 * season.size() / PAGE + 6; round++) {
        work();
        done = look();
        if (done && seen == season.size() - 1 && sold().size() <= 1) {
          return;
        }
      }
      EVENTUALLY.expect("the position after much work", season.size() - 1L, seen);
      REBUILT.require(done, "the counts are still wrong after much work");
      throw new Violation(REBUILT, "these tables are left: " + sold());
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
            Step.example("empty", "answers before any event", attempt -> run(attempt, 0).look()),
            Step.example("catch-up", "follows the events", attempt -> run(attempt, 10).settle()),
            Step.example("own-writes", "lets a client wait for its write", RebuildWeek::ownWrites),
            Step.story("rebuild", "rebuilds while it answers", RebuildWeek::rebuild),
            Step.story("interrupted", "goes on after a crash", RebuildWeek::interrupted),
            Step.seeds("no-downtime", "never answers wrongly or older", RebuildWeek::seeds)));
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
    run.settle();
    run.rebuild();
    for (int round = 0; round < 4; round++) {
      run.look();
      run.append(1);
      run.work();
      run.look();
      EVENTUALLY.expect("the position", run.season.size() - 1L, run.seen);
    }
    run.settle();
  }

  private static void interrupted(Attempt attempt) {
    for (int round = 0; round < 5; round++) {
      for (int moment = 0; moment < 8; moment++) {
        Run run = run(attempt, 10);
        run.settle();
        run.rebuild();
        for (int i = 0; i < round; i++) {
          run.work();
        }
        run.crash(1 + moment / 2, moment % 2 == 0);
        run.look();
        run.settle();
      }
    }
  }

  private static void seeds(Attempt attempt) {
    Seeds.run(
        attempt,
        Seeds.COUNT,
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
          run.settle();
        });
  }
}
