package dev.trimaran.learn.week;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.show.Refused;
import dev.trimaran.learn.show.ShowCommand;
import dev.trimaran.learn.show.ShowCommand.Cancel;
import dev.trimaran.learn.show.ShowCommand.Open;
import dev.trimaran.learn.show.ShowCommand.Reserve;
import dev.trimaran.learn.show.ShowCommand.Resize;
import dev.trimaran.learn.show.ShowEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Week 10: an event-sourced aggregate, which the learner implements as a {@link Decider}. */
final class AggregateWeek {

  private static final String SOURCE = "J. Chassaing, \"Functional event sourcing decider\".";

  private static final Rule DECISION =
      new Rule(
          "Rules of the Show",
          "A command either produces the events described in the Javadoc of ShowCommand, or is"
              + " rejected.",
          "Which facts from the past does this decision need? Does your state contain them?",
          "decide() can use only the information that evolve() has stored in the state. Check that"
              + " evolve() handles every event type.",
          "The Javadoc of this command in ShowCommand.");

  private static final Rule PURE =
      new Rule(
          "States Don't Change",
          "States are immutable: evolve returns a new state, and neither evolve nor decide modifies"
              + " an existing state.",
          "A snapshot or a concurrent writer may still be using an old state object. Does that"
              + " object share a collection with a newer state?",
          "In evolve(), copy a collection before you change it. Don't keep state in the decider's"
              + " fields.",
          SOURCE);

  private static final Rule FACTS =
      new Rule(
          "Events Are Facts",
          "evolve must accept every stored event, even an event that today's rules would not"
              + " allow.",
          "Suppose that the event was stored years ago, under different rules. What would rejecting"
              + " it achieve now?",
          "Validate in decide(), and never in evolve().",
          SOURCE);

  private record Action(ShowCommand command, int lookBack) {}

  /**
   * One test run. It holds the stored events, and the state that the learner's decider computed
   * after each event.
   */
  private static final class Run {
    private final Decider<ShowCommand, Object, ShowEvent> decider;
    private final Story story;
    private final List<ShowEvent> stream = new ArrayList<>();
    private final List<Object> states = new ArrayList<>();

    // The learner chooses the state type, and this class never inspects a state.
    @SuppressWarnings("unchecked")
    Run(Attempt attempt, Story story) {
      this.decider = attempt.create(Decider.class);
      this.story = story;
      states.add(decider.initial());
    }

    void store(ShowEvent event) {
      stream.add(event);
      try {
        states.add(decider.evolve(states.getLast(), event));
      } catch (Refused e) {
        throw new Violation(FACTS, "evolve rejected " + event + ": " + e.getMessage());
      }
    }

    /**
     * Runs a command against the state after the first {@code events} events, and checks the
     * result.
     */
    List<ShowEvent> decide(Rule rule, ShowCommand command, int events) {
      Optional<List<ShowEvent>> actual;
      try {
        actual = Optional.of(decider.decide(command, states.get(events)));
      } catch (Refused _) {
        actual = Optional.empty();
      }
      if (story.isRecording()) {
        String old = events < stream.size() ? " on the old state after " + events + " events" : "";
        story.add("%s%s returns %s", command, old, describe(actual));
      }
      Optional<List<ShowEvent>> expected =
          new ShowModel(stream.subList(0, events)).outcome(command);
      if (!expected.equals(actual)) {
        throw new Violation(rule, "expected " + describe(expected) + ", got " + describe(actual));
      }
      return actual.orElse(List.of());
    }

    Run handle(ShowCommand... commands) {
      for (ShowCommand command : commands) {
        decide(DECISION, command, stream.size()).forEach(this::store);
      }
      return this;
    }

    private static String describe(Optional<List<ShowEvent>> outcome) {
      return outcome.map(String::valueOf).orElse("a rejection");
    }
  }

  private AggregateWeek() {}

  static Week week() {
    return new Week(
        10,
        "An aggregate of your own",
        "MyShow",
        3,
        List.of(
            example("open", "opens the sale only once", new Open(0), new Open(5), new Open(5)),
            example(
                "reserve",
                "never sells a seat twice",
                new Reserve("ann", 1),
                new Open(5),
                new Reserve("ann", 3),
                new Reserve("bob", 3),
                new Reserve("bob", 0),
                new Reserve("bob", Integer.MAX_VALUE),
                new Reserve("bob", 2)),
            example(
                "cancel",
                "cancels reservations and resizes the show",
                new Open(5),
                new Reserve("ann", 4),
                new Cancel("bob"),
                new Resize(3),
                new Resize(4),
                new Resize(4),
                new Cancel("ann"),
                new Resize(0),
                new Reserve("bob", 4)),
            example(
                "retries",
                "ignores a retried command",
                new Open(2),
                new Reserve("ann", 2),
                new Reserve("ann", 2),
                new Reserve("ann", 1),
                new Cancel("ann"),
                new Cancel("ann"),
                new Reserve("ann", 2)),
            Step.story("race", "lets one of two writers win", AggregateWeek::race),
            Step.story(
                "old-events", "accepts events written under older rules", AggregateWeek::oldEvents),
            Step.seeds("box-office", "handles commands in any order", AggregateWeek::seeds)));
  }

  private static Step example(String name, String goal, ShowCommand... commands) {
    return Step.example(name, goal, attempt -> new Run(attempt, attempt.story()).handle(commands));
  }

  /**
   * Tests two writers, Ann and Bob, whose commands are decided on the same state. Ann's events are
   * stored first. Bob's command must then be decided again on the new state.
   */
  private static void race(Attempt attempt) {
    Run run = new Run(attempt, attempt.story()).handle(new Open(3), new Reserve("cy", 2));
    List<ShowEvent> ann = run.decide(DECISION, new Reserve("ann", 1), 2);
    run.decide(PURE, new Reserve("bob", 1), 2);
    ann.forEach(run::store);
    run.decide(PURE, new Reserve("ann", 1), 2);
    run.handle(new Reserve("bob", 1), new Cancel("cy"));
    run.decide(PURE, new Cancel("cy"), 3);
  }

  private static void oldEvents(Attempt attempt) {
    var run = new Run(attempt, attempt.story());
    List<ShowEvent> overbooked =
        List.of(
            new ShowEvent.Opened(2),
            new ShowEvent.Reserved("ann", 2),
            new ShowEvent.Reserved("bob", 1));
    attempt.story().add("an older release allowed overbooking, and stored %s", overbooked);
    overbooked.forEach(run::store);
    run.handle(new Reserve("cy", 1), new Cancel("ann"), new Reserve("cy", 2), new Reserve("cy", 1));
  }

  private static void seeds(Attempt attempt) {
    Seeds.run(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        random ->
            Stream.generate(() -> new Action(ShowModel.randomCommand(random), random.nextInt(4)))
                .limit(50)
                .toList(),
        (_, plan, story) -> {
          var run = new Run(attempt, story);
          for (Action action : plan) {
            run.handle(action.command());
            if (action.lookBack() == 0 && !run.stream.isEmpty()) {
              run.decide(PURE, action.command(), run.stream.size() - 1);
            }
          }
        });
  }
}
