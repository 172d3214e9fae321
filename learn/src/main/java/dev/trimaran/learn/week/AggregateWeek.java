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
          "Which rule applies to this command? Does your state contain the facts that the rule needs?",
          "Compare this command's case in decide() with its Javadoc. Then check what evolve() has"
              + " stored for each of the earlier events.",
          "The Javadoc of this command in ShowCommand.");

  private static final Rule PURE =
      new Rule(
          "States Don't Change",
          "States are immutable: evolve returns a new state, and neither evolve nor decide modifies"
              + " an existing state.",
          "A snapshot or a concurrent writer may still be using an old state object. Does that"
              + " object share a collection with a newer state?",
          "In evolve(), copy a collection before you change it. Change nothing in decide(), and don't"
              + " keep state in the decider's fields.",
          SOURCE);

  private static final Rule FACTS =
      new Rule(
          "Events Are Facts",
          "evolve must apply every stored event, even an event that today's rules would not"
              + " allow.",
          "Suppose that the event was stored years ago, under different rules. What would rejecting"
              + " it achieve now?",
          "evolve() must not reject an event, skip it, limit its numbers or lose a reservation."
              + " decide() must then work even if more seats are reserved than the show has.",
          SOURCE);

  private static final Rule WRONG_EXCEPTION =
      DECISION.when(
          "decide() rejected a command with an exception other than Refused.",
          "How can a caller distinguish a rejected command from a bug in your code?",
          "In decide(), throw new Refused(reason).");

  private record Action(ShowCommand command, int lookBack) {}

  /**
   * The result of {@code decide}.
   *
   * @param events the new events, or empty for a rejection
   * @param reason the message of the rejection
   */
  private record Decision(Optional<List<ShowEvent>> events, String reason) {
    @Override
    public String toString() {
      return describe(events) + (events.isPresent() ? "" : " (" + reason + ")");
    }
  }

  /**
   * One test run. It holds the stored events, and the state that the learner's decider computed
   * after each event.
   */
  private static final class Run {
    private final Attempt attempt;
    private final Decider<ShowCommand, Object, ShowEvent> decider;
    private final Story story;
    private final List<ShowEvent> stream = new ArrayList<>();
    private final List<Object> states = new ArrayList<>();

    /** Whether the stream has events that today's rules would not allow. */
    private boolean hasOldEvents;

    // The learner chooses the state type, and this class never inspects a state.
    @SuppressWarnings("unchecked")
    Run(Attempt attempt, Story story) {
      this.attempt = attempt;
      this.decider = attempt.create(Decider.class);
      this.story = story;
      states.add(decider.initial());
    }

    void store(ShowEvent event) {
      stream.add(event);
      try {
        states.add(decider.evolve(states.getLast(), event));
      } catch (Refused | IllegalArgumentException | IllegalStateException e) {
        throw new Violation(
            FACTS,
            "evolve rejected the stored event "
                + event
                + ": expected a new state, got "
                + e.getClass().getSimpleName()
                + " ("
                + e.getMessage()
                + ")");
      }
    }

    Run storeOldEvents(String oldRule, ShowEvent... events) {
      hasOldEvents = true;
      story.add("an older release allowed %s, and stored %s", oldRule, List.of(events));
      List.of(events).forEach(this::store);
      return this;
    }

    private Decision call(ShowCommand command, int events) {
      try {
        List<ShowEvent> result = decider.decide(command, states.get(events));
        DECISION.require(result != null, "%s: expected a list of events, got null", command);
        return new Decision(Optional.of(new ArrayList<>(result)), "");
      } catch (Refused e) {
        return new Decision(Optional.empty(), String.valueOf(e.getMessage()));
      } catch (IllegalArgumentException | IllegalStateException e) {
        if (new ShowModel(stream.subList(0, events)).outcome(command).isPresent()) {
          throw e;
        }
        throw new Violation(WRONG_EXCEPTION, command + ": expected Refused, got " + e);
      }
    }

    /** Decides with a new decider, on a state that no earlier decision can have modified. */
    private Decision callAfterReplay(ShowCommand command, int events) {
      var replay = new Run(attempt, Story.silent());
      stream.subList(0, events).forEach(replay::store);
      return replay.call(command, events);
    }

    /**
     * Runs a command against the state after the first {@code events} events, and checks the
     * result.
     */
    List<ShowEvent> decide(ShowCommand command, int events) {
      Decision actual = call(command, events);
      if (story.isRecording()) {
        String old = events < stream.size() ? " on the old state after " + events + " events" : "";
        story.add("%s%s returns %s", command, old, actual);
      }
      var model = new ShowModel(stream.subList(0, events));
      Optional<List<ShowEvent>> expected = model.outcome(command);
      if (expected.equals(actual.events())) {
        return expected.orElse(List.of());
      }
      String detail =
          command
              + " when "
              + model.explain(command)
              + ": expected "
              + describe(expected)
              + ", got "
              + actual;
      if (expected.equals(callAfterReplay(command, events).events())) {
        throw new Violation(
            PURE,
            detail
                + ". A fresh replay decides correctly, so another call modified this state or a"
                + " field of the decider");
      }
      throw new Violation(hasOldEvents ? FACTS : DECISION, detail);
    }

    Run handle(ShowCommand... commands) {
      for (ShowCommand command : commands) {
        decide(command, stream.size()).forEach(this::store);
      }
      return this;
    }
  }

  private static String describe(Optional<List<ShowEvent>> outcome) {
    return outcome
        .map(events -> events.isEmpty() ? "no event" : events.toString())
        .orElse("a rejection");
  }

  private AggregateWeek() {}

  static Week week() {
    return new Week(
        10,
        "An aggregate of your own",
        "MyShow",
        3,
        List.of(
            example(
                "open",
                "opens the sale only once",
                new Open(0),
                new Open(-1),
                new Open(1),
                new Open(1),
                new Open(5)),
            example(
                "reserve",
                "never sells a seat twice",
                new Reserve("ann", 1),
                new Open(5),
                new Reserve("ann", 3),
                new Reserve("bob", 3),
                new Reserve("bob", 0),
                new Reserve("bob", -1),
                new Reserve("bob", Integer.MAX_VALUE),
                new Reserve("bob", 2)),
            example(
                "cancel",
                "cancels reservations and resizes the show",
                new Cancel("ann"),
                new Resize(5),
                new Open(5),
                new Reserve("ann", 4),
                new Cancel("bob"),
                new Resize(3),
                new Resize(4),
                new Resize(4),
                new Cancel("ann"),
                new Resize(0),
                new Resize(1),
                new Reserve("bob", 2),
                new Resize(4),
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
                new Reserve("ann", 2),
                new Reserve("ann", 1),
                new Reserve("bob", 2)),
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
    List<ShowEvent> ann = run.decide(new Reserve("ann", 1), 2);
    run.decide(new Reserve("bob", 1), 2);
    attempt.story().add("ann's append wins, so evolve is called with %s", ann);
    ann.forEach(run::store);
    run.decide(new Reserve("ann", 1), 2);
    run.handle(new Reserve("bob", 1), new Cancel("cy"));
    run.decide(new Cancel("cy"), 3);
    run.handle(new Resize(9));
    run.decide(new Resize(9), 4);
    run.decide(new Open(3), 0);
  }

  private static void oldEvents(Attempt attempt) {
    new Run(attempt, attempt.story())
        .storeOldEvents(
            "overbooking",
            new ShowEvent.Opened(2),
            new ShowEvent.Reserved("ann", 2),
            new ShowEvent.Reserved("bob", 1))
        .handle(
            new Reserve("cy", 1), new Cancel("ann"), new Reserve("cy", 2), new Reserve("cy", 1));
    attempt.story().clear();
    new Run(attempt, attempt.story())
        .storeOldEvents(
            "any resize",
            new ShowEvent.Opened(5),
            new ShowEvent.Reserved("ann", 4),
            new ShowEvent.Resized(2))
        .handle(
            new Reserve("bob", 1), new Cancel("ann"), new Reserve("bob", 3), new Reserve("bob", 2));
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
              run.decide(action.command(), run.stream.size() - 1);
            }
          }
        });
  }
}
