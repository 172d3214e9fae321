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

/** Checks rules 9 and 13: no command is repeated, dropped, or silently rejected. */
final class CommandOracle implements ProcessListener {
  private final Simulation world;
  private final Map<String, Set<Billing.Outcome>> outcomes = new HashMap<>();
  private final Set<String> withDroppedCommands = new HashSet<>();
  private final Set<String> reported = new HashSet<>();

  private final Map<String, Set<Instance>> executors = new HashMap<>();

  /** For each command, the position of the newest lease under which it was executed. */
  private final Map<String, Long> leases = new HashMap<>();

  /** The commands that one instance was executing during a loss, and that another has executed. */
  private final Set<String> overlappingLoss = new HashSet<>();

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
    executors.computeIfAbsent(note.name(), unused -> new HashSet<>()).add(instance);
    leases.merge(note.name(), instance.lease, Math::max);
    world.trace(() -> "command " + note.name() + " is " + outcome);
    outcomes.computeIfAbsent(note.name(), unused -> new HashSet<>()).add(outcome);
  }

  /** Only a proof from before the job counts, because a running job can lose its lease. */
  void executing(Billing.Note note, Instance.Job job) {
    if (!outcomes.containsKey(note.name()) || job.losses() != world.log.losses) {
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
      } else if (own != null && step.position() < job.logEnd()) {
        world.require(!step.rejects(note), repeated + "after its rejection");
        // An in-flight step can be stored although the log has lost an earlier command.
        world.require(
            step.isForRejection() || world.log.losses > 0, repeated + "after a later step");
      }
    }
    // Likewise, a checkpoint can be stored although the log has lost its basis.
    if (own != null && world.log.losses == 0 && !isLeftByFormerHolder(note, own)) {
      world.require(!isCheckpointed(own, note.order(), job), repeated + "after a checkpoint");
    }
  }

  /**
   * Returns whether every executor of a command had lost its lease before the step was stored. The
   * new holder finds such a step only when it delivers the input, so {@code undoneFrom} can pass it
   * while the command is unfinished.
   */
  private boolean isLeftByFormerHolder(Billing.Note note, StoredStep step) {
    long lease = leases.getOrDefault(note.name(), Long.MAX_VALUE);
    return world.log.written("process:shop").stream()
        .anyMatch(event -> event.position() > lease && event.position() < step.position());
  }

  private boolean isCheckpointed(StoredStep step, String order, Instance.Job job) {
    return world.log.written("process:shop").stream()
        .filter(event -> event.position() > step.position() && event.position() <= job.lease())
        .map(world.log::json)
        .anyMatch(checkpoint ->
            checkpoint.path("undoneFrom").asLong(0) > step.position()
                && checkpoint.path("stuck").findValuesAsString("key").stream()
                    .noneMatch(key -> key.equals(order) || key.equals("stream:order-" + order)));
  }

  /** A command that was decided on a lost event can find the revision that it expects reused. */
  void written(RecordedEvent event, Instance instance) {
    if (event.type().equals("Noted") && instance.job().losses() < world.log.losses) {
      String name = world.log.json(event).at("/note/name").asString();
      if (executors.getOrDefault(name, Set.of()).size() > 1) {
        overlappingLoss.add(name);
      }
    }
  }

  void check(String order) {
    List<String> notes = accepted("notes-" + order, order);
    List<String> accepted = new ArrayList<>(notes);
    accepted.addAll(accepted("mails-" + order, order));
    accepted.addAll(accepted(Billing.SHARED_STREAM, order));
    List<String> repeated = new ArrayList<>(accepted);
    Set.copyOf(accepted).forEach(repeated::remove);
    world.require(
        overlappingLoss.containsAll(repeated),
        "rule 9: a command has written its events twice: " + accepted);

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
              outcomes.containsKey(note.name())
                  || withDroppedCommands.contains(order)
                  || world.has(Fault.CRASH),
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
    // An in-flight command can overtake a lost command.
    world.require(
        notes.equals(ordered) || world.log.losses > 0,
        "the commands have the order " + notes + " instead of " + ordered);
  }

  private void checkRejected(Billing.Note note, List<StoredStep> steps) {
    String command = "command " + note.name() + " of " + note.order();
    if (had(note, Billing.Outcome.REJECTED)) {
      // A crash can precede the listener's call. The application's log then has the only report.
      boolean hasCrashed =
          executors.getOrDefault(note.name(), Set.of()).stream().anyMatch(each -> each.isCrashed);
      world.require(
          hasCrashed
              || reported.contains(note.name())
              || steps.stream().anyMatch(step -> step.rejects(note)),
          "rule 13: the rejection of " + command + " is silent");
    } else {
      world.require(false, "rule 9: " + command + " was dropped");
    }
  }

  private List<String> accepted(String stream, String order) {
    List<String> names = new ArrayList<>();
    for (RecordedEvent event : world.log.written(stream)) {
      var noted = (Billing.Noted) Release.decode(event);
      if (noted.note().order().equals(order)) {
        names.add(noted.note().name());
      }
      world.require(
          noted.note().name().startsWith("clerk")
              || Metadata.of(event).equals(Shop.metadata(noted.note().input())),
          "the event of command " + noted.note().name() + " has " + Metadata.of(event));
      // Erased events do not count toward the state.
      world.require(
          noted.count() == event.revision() || noted.note().subject() != null,
          "rule 12: event "
              + event.revision()
              + " of "
              + stream
              + " was decided on "
              + noted.count()
              + " events");
    }
    return names;
  }
}
