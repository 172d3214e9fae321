package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.show.ShowEvent;
import dev.trimaran.learn.views.Recorded;
import dev.trimaran.learn.views.SeatProjection;
import dev.trimaran.learn.views.Tables;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Week 11: a projection. */
final class ProjectionWeek {

  private static final String SOURCE = "docs/internals/toolkit.md, on projections.";

  private static final Rule FOLD =
      new Rule(
          "Table Equals Fold",
          "The table reflects exactly the events up to the checkpoint.",
          "How does this event change the number of free seats? Can you tell from the event alone?",
          "In handle(), check this event's case, and the rows that it reads and commits. Resized"
              + " carries the new total number of seats, so you may need another table.",
          "docs/events/read-models.md, on projections into SQL tables.");

  private static final Rule OLD_SIZE =
      FOLD.when(
          "After a second resize, the free seats are the number that the show's original size would give.",
          "Which size does your table hold for this show after its first Resized event?",
          "In handle(), store the new size for Resized as well as for Opened.");

  private static final Rule ONCE =
      new Rule(
          "Each Event Once",
          "Only the event that directly follows the checkpoint may change the tables. Applying that"
              + " event advances the checkpoint.",
          "An event can be delivered more than once, or out of order. How can you recognize the"
              + " event that you need next?",
          "In handle(), compare the event's position with the checkpoint. Ignore events that you"
              + " have already applied, and events that would leave a gap.",
          SOURCE);

  private static final Rule TOGETHER =
      new Rule(
          "Checkpoint With the Data",
          "The rows and the checkpoint must stay consistent, no matter when an outage occurs.",
          "What does the database contain if the process crashes between two commits, or if a"
              + " commit fails?",
          "Count the calls to commit() in handle(). If a commit fails, does one of your fields keep"
              + " a value that the database does not have?",
          SOURCE);

  private static final Rule CHECKPOINT =
      new Rule(
          "Checkpoint",
          "checkpoint() returns the position of the last applied event, or -1 if there is none.",
          "The first event has position 0. What is the checkpoint before and after that event?",
          "handle() must commit the position of the event that follows the checkpoint, whatever its"
              + " type. checkpoint() must read the same row, with -1 as the default.",
          "The Javadoc of SeatProjection.");

  private static final Rule IN_DATABASE =
      new Rule(
          "State Is in the Database",
          "Everything that the projection needs for later events is committed with the checkpoint.",
          "Which of your fields are lost in a crash? Which keep their new value if a commit fails?",
          "Look for a field that handle() changes, or a second commit. Store that value in a table,"
              + " in the same commit as the checkpoint.",
          SOURCE);

  private enum Kind {
    NEXT,
    REPEAT,
    EARLY,
    AWAY,
    CRASH_BEFORE,
    CRASH_AFTER
  }

  private record Action(Kind kind, int dice) {}

  private static final class Run {
    private final Function<Tables, SeatProjection> factory;
    private final ShowEventLog season;
    private final Story story;
    private final Database database;
    private SeatProjection projection;
    private boolean hadOutage;

    Run(Attempt attempt, ShowEventLog season, Story story) {
      this.factory = attempt.factory(SeatProjection.class, Tables.class);
      this.season = season;
      this.story = story;
      database = new Database(story);
      projection = factory.apply(database);
      CHECKPOINT.expect("the checkpoint of an empty database", -1L, projection.checkpoint());
    }

    private void handle(long position) {
      Recorded recorded = season.get(position);
      story.add("handle %d: %s %s", position, recorded.show(), recorded.event());
      projection.handle(recorded);
    }

    void deliver(long position) {
      long before = projection.checkpoint();
      if (position >= 0 && position < season.size()) {
        handle(position);
        if (position == before + 1) {
          CHECKPOINT.expect(
              "the checkpoint after event " + position, position, projection.checkpoint());
          requireApplied(position);
        } else {
          String mistake =
              "event "
                  + position
                  + (position <= before ? " is a duplicate" : " came too early")
                  + " at checkpoint "
                  + before
                  + ", but it changed the ";
          ONCE.expect(mistake + "checkpoint", before, projection.checkpoint());
          ONCE.expect(mistake + "table \"free\"", expectedAt(before), free(database));
        }
      }
    }

    /** Checks the table, and distinguishes a wrong calculation from damage by an earlier fault. */
    private void requireApplied(long position) {
      Map<String, Long> expected = expectedAt(position);
      if (expected.equals(free(database))) {
        return;
      }
      String detail =
          "the table \"free\" after "
              + season.get(position).event()
              + " of "
              + season.get(position).show()
              + ": expected "
              + expected
              + ", got "
              + free(database);
      if (!ShowEventLog.SHOWS.containsAll(free(database).keySet())) {
        throw new Violation(FOLD, detail + ". Rows that are not shows belong in another table");
      }
      var undisturbed = new Database(Story.silent());
      SeatProjection replay = factory.apply(undisturbed);
      for (long next = 0; next <= position; next++) {
        replay.handle(season.get(next));
      }
      Rule rule = usesOriginalSize(position, free(undisturbed)) ? OLD_SIZE : FOLD;
      rule.require(expected.equals(free(undisturbed)), "%s", detail);
      throw hadOutage
          ? new Violation(IN_DATABASE, detail + ". Without the faults, the table is correct")
          : new Violation(ONCE, detail + ". With each event once and in order, it is correct");
    }

    /** Returns whether the table has the value that results if earlier resizes are forgotten. */
    private boolean usesOriginalSize(long position, Map<String, Long> free) {
      Recorded recorded = season.get(position);
      ShowModel before = season.hall(recorded.show(), position - 1);
      return recorded.event() instanceof ShowEvent.Resized(int seats)
          && before.history().getFirst() instanceof ShowEvent.Opened(int original)
          && original != before.seats()
          && free.getOrDefault(recorded.show(), Long.MIN_VALUE)
              == before.seats() - before.sold() + seats - original;
    }

    void finish() {
      while (projection.checkpoint() + 1 < season.size()) {
        deliver(projection.checkpoint() + 1);
      }
    }

    void outage(Kind kind, int commit) {
      long before = projection.checkpoint();
      if (before + 1 == season.size()) {
        return;
      }
      hadOutage = true;
      database.runWithOutage(commit, kind == Kind.CRASH_AFTER, () -> handle(before + 1));
      if (kind != Kind.AWAY) {
        story.add("the process crashes and restarts");
        projection = factory.apply(database);
      }
      long now = projection.checkpoint();
      TOGETHER.require(
          now == before || now == before + 1,
          "the checkpoint was not restored after the outage: expected %d or %d, got %d",
          before,
          before + 1,
          now);
      String mistake = "the rows and the checkpoint disagree";
      if (expectedAt(before + 1).equals(free(database))) {
        mistake = "the rows include event " + (before + 1) + ", but the checkpoint does not";
      } else if (expectedAt(before).equals(free(database))) {
        mistake = "the checkpoint includes event " + (before + 1) + ", but the rows do not";
      }
      TOGETHER.expect(
          mistake + ". The table \"free\" at checkpoint " + now, expectedAt(now), free(database));
    }

    private Map<String, Long> expectedAt(long checkpoint) {
      Map<String, Long> expected = new TreeMap<>();
      for (String show : ShowEventLog.SHOWS) {
        ShowModel hall = season.hall(show, checkpoint);
        if (!hall.history().isEmpty()) {
          expected.put(show, hall.seats() - hall.sold());
        }
      }
      return expected;
    }

    private static Map<String, Long> free(Database database) {
      return database.tables.getOrDefault("free", Map.of());
    }
  }

  private ProjectionWeek() {}

  static Week week() {
    return new Week(
        11,
        "A projection",
        "MyProjection",
        3,
        List.of(
            Step.example("opened", "writes its first row", attempt -> run(attempt).deliver(0)),
            Step.example("fold", "handles every event type", attempt -> run(attempt).finish()),
            Step.example("repeats", "applies each event exactly once", ProjectionWeek::repeats),
            Step.story("outages", "survives an outage during any commit", ProjectionWeek::outages),
            Step.seeds(
                "at-least-once", "stays correct under random faults", ProjectionWeek::seeds)));
  }

  private static Run run(Attempt attempt) {
    attempt.story().clear();
    ShowEventLog season =
        new ShowEventLog(1)
            .add("aida", new ShowEvent.Opened(10))
            .add("aida", new ShowEvent.Reserved("ann", 3))
            .add("tosca", new ShowEvent.Opened(5))
            .add("aida", new ShowEvent.Resized(8))
            .add("aida", new ShowEvent.Cancelled("ann", 3))
            .add("aida", new ShowEvent.Resized(20))
            .add("tosca", new ShowEvent.Reserved("ann", 5))
            .add("tosca", new ShowEvent.Resized(7));
    return new Run(attempt, season, attempt.story());
  }

  private static void repeats(Attempt attempt) {
    Run run = run(attempt);
    for (long position : List.of(0, 1, 1, 0, 3, 2, 3, 5, 4, 5)) {
      run.deliver(position);
    }
  }

  private static void outages(Attempt attempt) {
    for (Kind kind : List.of(Kind.CRASH_BEFORE, Kind.CRASH_AFTER, Kind.AWAY)) {
      for (int commit = 1; commit <= 3; commit++) {
        Run run = run(attempt);
        for (int position = 0; position < run.season.size(); position++) {
          run.outage(kind, commit);
          run.deliver(position);
        }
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
                        Kind.values()[random.nextInt(Kind.values().length)], random.nextInt(3)))
                .limit(30)
                .toList(),
        (seed, plan, story) -> {
          var run = new Run(attempt, new ShowEventLog(seed).appendRandomEvents(20), story);
          for (Action action : plan) {
            long checkpoint = run.projection.checkpoint();
            switch (action.kind()) {
              case NEXT -> run.deliver(checkpoint + 1);
              case REPEAT -> run.deliver(checkpoint - action.dice());
              case EARLY -> run.deliver(checkpoint + 2 + action.dice());
              case AWAY, CRASH_BEFORE, CRASH_AFTER -> run.outage(action.kind(), 1 + action.dice());
            }
          }
          run.finish();
        });
  }
}
