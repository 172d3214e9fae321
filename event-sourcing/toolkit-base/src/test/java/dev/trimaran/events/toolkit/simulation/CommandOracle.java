package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.ProcessListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks rules 9 and 13: no command is repeated, dropped, or silently rejected. */
final class CommandOracle implements ProcessListener {
  private final Simulation world;
  private final Map<String, Set<Billing.Outcome>> outcomes = new HashMap<>();
  private final Set<String> withDroppedCommands = new HashSet<>();
  private final Set<String> reported = new HashSet<>();

  private final Map<String, Set<Instance>> executors = new HashMap<>();

  CommandOracle(Simulation world) {
    this.world = world;
  }

  private boolean had(Billing.Note note, Billing.Outcome outcome) {
    return outcomes.getOrDefault(note.name(), Set.of()).contains(outcome);
  }

  @Override
  public void rejected(String process, String key, Object command, String reason) {
    reported.add(((Billing.Note) command).name());
  }

  @Override
  public void erased(String process, String key, List<String> commands, List<String> deadlines) {
    if (!commands.isEmpty()) {
      withDroppedCommands.add(key);
    }
  }

  void executed(Billing.Note note, Billing.Outcome outcome, Instance instance) {
    executors.computeIfAbsent(note.name(), _ -> new HashSet<>()).add(instance);
    world.trace(() -> "command " + note.name() + " is " + outcome);
    outcomes.computeIfAbsent(note.name(), _ -> new HashSet<>()).add(outcome);
  }

  /** Only a proof from before the job counts, because a running job can lose its lease. */
  void executing(Billing.Note note, Instance instance) {
    Instance.Job job = instance.job();
    if (!outcomes.containsKey(note.name()) || instance.isStale(job)) {
      return;
    }
    String repeated = "rule 9: command " + note.name() + " of " + note.order() + " is repeated ";
    // A timeout discards the outcome of the call.
    if (!world.mayLoseLease() && !world.has(Fault.TIMEOUT)) {
      world.require(
          !had(note, Billing.Outcome.WITHOUT_EVENTS) && !reported.contains(note.name()),
          repeated + "without a fault");
    }
    if (had(note, Billing.Outcome.WITHOUT_EVENTS)) {
      world.parallel.repeated(Shop.Kind.PROCESS, note.toString());
    }
    StoredStep own = null;
    for (StoredStep step : StoredStep.of(world.log, note.order())) {
      if (step.commands().contains(note)) {
        own = step;
      } else if (own != null && step.position() < job.logEnd() && !isLostSince(job, step)) {
        world.require(note.order(), !step.rejects(note), repeated + "after its rejection");
        // Without a guard, a step can be stored although the log has lost an earlier command.
        world.require(
            note.order(),
            step.isForRejection() || world.log.isStale(step.position()),
            repeated + "after a later step");
      }
    }
    // The new holder finds a late step only when it delivers the input, so a checkpoint can pass
    // that step while its commands are unfinished.
    if (own != null && !world.log.isLate(own.position())) {
      world.require(
          note.order(), !isCheckpointed(own, note.order(), job), repeated + "after a checkpoint");
    }
  }

  /** Returns whether a step has reused a position that the log has lost during a job. */
  private boolean isLostSince(Instance.Job job, StoredStep step) {
    return world.log.losses.stream()
        .skip(job.losses())
        .anyMatch(loss -> loss.from() <= step.position());
  }

  private boolean isCheckpointed(StoredStep step, String order, Instance.Job job) {
    return world.log.written("process:shop").stream()
        .filter(event -> event.position() > step.position() && event.position() <= job.lease())
        .filter(event -> !world.log.isStale(event.position()))
        .map(world.log::json)
        .anyMatch(checkpoint ->
            checkpoint.path("undoneFrom").asLong(0) > step.position()
                && checkpoint.path("stuck").findValuesAsString("key").stream()
                    .noneMatch(key -> key.equals(order) || key.equals("stream:order-" + order)));
  }

  void check(String order) {
    List<RecordedEvent> events = accepted(world.log, order);
    events.forEach(this::checkEvent);
    List<String> accepted = events.stream().map(CommandOracle::nameOf).toList();
    // Without a guard, a command that was decided on a lost event can find the revision that it
    // expects reused. It can then be stored again, or overtake a lost command.
    List<RecordedEvent> sound =
        events.stream().filter(event -> !world.log.isStale(event.position())).toList();
    world.require(
        order,
        sound.stream().map(CommandOracle::nameOf).distinct().count() == sound.size(),
        "rule 9: a command has written its events twice: " + accepted);
    List<String> notes =
        new ArrayList<>(
            sound.stream()
                .filter(event -> event.stream().equals("notes-" + order))
                .map(CommandOracle::nameOf)
                .toList());

    List<StoredStep> steps = StoredStep.of(world.log, order);
    List<String> ordered = new ArrayList<>();
    for (StoredStep step : steps) {
      for (Billing.Note note : step.commands()) {
        // A skip and a forced erasure drop the remaining commands.
        if (world.operator.maySkipInput(note.input()) || world.erasures.isForced(order)) {
          continue;
        }
        if (world.erasures.isErased(order, step)) {
          // A crash can precede the listener's call.
          world.require(
              order,
              outcomes.containsKey(note.name())
                  || withDroppedCommands.contains(order)
                  || hasLastWriterCrashed(order),
              "rule 14: the erased command " + note.name() + " was dropped in silence");
        } else if (!accepted.contains(note.name()) && !had(note, Billing.Outcome.WITHOUT_EVENTS)) {
          checkRejected(note, steps);
        } else if (Set.of(Billing.Outcome.ACCEPTED).equals(outcomes.get(note.name()))) {
          // After any other outcome, a former holder can still have the command accepted late.
          ordered.add(note.name());
        }
      }
    }
    ordered.retainAll(notes);
    notes.retainAll(ordered);
    world.require(
        order,
        notes.equals(ordered),
        "the commands have the order " + notes + " instead of " + ordered);
  }

  private boolean hasLastWriterCrashed(String order) {
    long endMarker = world.log.written("process:shop-" + order).getLast().position();
    return world.log.writeAt(endMarker) instanceof Write write && write.instance().isCrashed;
  }

  private void checkRejected(Billing.Note note, List<StoredStep> steps) {
    String command = "command " + note.name() + " of " + note.order();
    if (had(note, Billing.Outcome.REJECTED)) {
      // A crash can precede the listener's call. The application's log then has the only report.
      boolean hasCrashed =
          executors.getOrDefault(note.name(), Set.of()).stream().anyMatch(each -> each.isCrashed);
      world.require(
          note.order(),
          hasCrashed
              || reported.contains(note.name())
              || steps.stream().anyMatch(step -> step.rejects(note)),
          "rule 13: the rejection of " + command + " is silent");
    } else {
      world.require(note.order(), false, "rule 9: " + command + " was dropped");
    }
  }

  /** Returns the events of the commands for an order. */
  static List<RecordedEvent> accepted(SimulatedLog log, String order) {
    return Stream.of("notes-" + order, "mails-" + order, Billing.SHARED_STREAM)
        .flatMap(stream -> log.written(stream).stream())
        .filter(event -> noted(event).note().order().equals(order))
        .toList();
  }

  private static Billing.Noted noted(RecordedEvent event) {
    return (Billing.Noted) Release.decode(event);
  }

  static String nameOf(RecordedEvent event) {
    return noted(event).note().name();
  }

  private void checkEvent(RecordedEvent event) {
    Billing.Note note = noted(event).note();
    world.require(
        note.order(),
        note.name().startsWith("clerk") || Metadata.of(event).equals(Shop.metadata(note.input())),
        "the event of command " + note.name() + " has " + Metadata.of(event));
    // Erased events do not count toward the state.
    int count = noted(event).count();
    world.require(
        note.order(),
        count == event.revision() || note.subject() != null,
        "rule 12: event %s of %s was decided on %s events"
            .formatted(event.revision(), event.stream(), count));
  }
}
