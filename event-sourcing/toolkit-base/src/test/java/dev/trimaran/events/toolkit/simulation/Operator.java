package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.ProjectionWorkers;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.status.Lag;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs the operator's commands, and records what they allow the workers to omit. */
final class Operator {
  private record Skip(Shop.Kind kind, String stream, long position) {}

  /** The calls of processes that have thrown, have timed out, or still run. */
  final List<Billing.Note> failedCalls = new ArrayList<>();

  /** The end of the log after the handler was last reset or deleted. */
  long handlerResetAt;

  private final Simulation world;
  private final Set<Skip> skippedEvents = new HashSet<>();
  private final Set<String> skippedInputs = new HashSet<>();
  private final Set<Shop.Kind> discardedTypes = EnumSet.noneOf(Shop.Kind.class);
  private boolean isRemovingProjection;

  Operator(Simulation world) {
    this.world = world;
  }

  boolean maySkipEvent(Shop.Kind kind, RecordedEvent event) {
    return skippedEvents.contains(new Skip(kind, event.stream(), event.position()));
  }

  /** The status does not name a process's failed input, so any input that had failed qualifies. */
  boolean maySkipInput(String input) {
    return skippedInputs.contains(input);
  }

  /** A deleted worker and a reset projection are new, and do not know another release's types. */
  boolean hasDiscardedTypes(Shop.Kind kind) {
    return discardedTypes.contains(kind);
  }

  private WorkerAdmin admin(Shop.Kind kind) {
    return switch (kind) {
      case HANDLER -> WorkerAdmin.handlers(world.log.direct);
      case PROCESS -> WorkerAdmin.processes(world.log.direct);
      case JOB -> WorkerAdmin.jobs(world.log.direct);
      case PROJECTION -> Projector.admin(world.database.viewOf(null));
    };
  }

  private List<WorkerStatus> status(Shop.Kind kind) {
    // An open transaction would block the operator.
    return kind == Shop.Kind.PROJECTION && world.database.borrowed > 0
        ? List.of()
        : admin(kind).list();
  }

  /** Runs random operator commands that the workers' reports have not advised. */
  void disturb() {
    Shop.Kind kind = world.pick(world.kinds);
    if (world.injects(Fault.ERASE, 25)) {
      world.erasures.eraseSteps();
    }
    if (world.injects(Fault.ERASE, 60)) {
      world.log.scavenge();
    }
    if (world.injects(Fault.RESET, 50) && !status(kind).isEmpty()) {
      reset(kind);
    }
    if (world.injects(Fault.DELETE, 70) && !status(kind).isEmpty()) {
      if (kind == Shop.Kind.PROJECTION) {
        world.instancesOf(kind).forEach(Instance::close); // A running projection cannot be deleted.
        isRemovingProjection = true;
      } else {
        delete(kind);
      }
    }
    if (isRemovingProjection
        && status(Shop.Kind.PROJECTION).stream().anyMatch(status -> !status.leased())) {
      isRemovingProjection = false;
      delete(Shop.Kind.PROJECTION);
    }
  }

  private void reset(Shop.Kind kind) {
    world.trace(() -> "the operator resets the " + kind);
    admin(kind).reset(Shop.NAME);
    restarted(kind, kind == Shop.Kind.PROJECTION);
  }

  private void delete(Shop.Kind kind) {
    world.trace(() -> "the operator deletes the " + kind);
    admin(kind).delete(Shop.NAME);
    world.instancesOf(kind).forEach(instance -> instance.isDeleted = true);
    restarted(kind, true);
  }

  private void restarted(Shop.Kind kind, boolean discardsTypes) {
    if (kind == Shop.Kind.HANDLER) {
      handlerResetAt = world.log.end();
    }
    if (discardsTypes) {
      discardedTypes.add(kind);
      world.upgraded.remove(kind);
    }
  }

  /** Does what the workers' reports advise, and returns whether there was anything to do. */
  boolean followReports() {
    boolean hasActed = resetStoppedProjection();
    for (Shop.Kind kind : world.kinds) {
      List<Stuck> all = stuck(kind);
      if (all.size() > 1
          && all.stream().noneMatch(each -> isUnreadable(each) || isAfterEnd(each))
          && world.random.nextBoolean()) {
        world.trace(() -> "the operator retries all of " + all + " in the " + kind);
        List<Stuck> retried = admin(kind).retryAll(Shop.NAME);
        world.require(
            retried.size() == all.size(), "retryAll covers " + retried + " instead of " + all);
        hasActed = true;
        continue;
      }
      for (Stuck stuck : all) {
        // A deployment needs no operator (rule 11), but must tolerate a premature skip.
        if (isAfterEnd(stuck)) {
          world.processes.stuckAfterEnd(stuck);
          world.trace(() -> "the operator discards the event of " + stuck);
          admin(kind).skip(Shop.NAME, stuck.key());
          hasActed = true;
        } else if (world.injects(Fault.SKIP, 3)) {
          skip(kind, stuck);
        } else if (!isUnreadable(stuck) || world.injects(Fault.UPCASTER, 4)) {
          world.trace(() -> "the operator retries " + stuck + " in the " + kind);
          admin(kind).retry(Shop.NAME, stuck.key());
          hasActed = true;
        }
      }
    }
    return hasActed;
  }

  private static boolean isAfterEnd(Stuck stuck) {
    return stuck.reason().contains("ignoresEventsAfterEnd");
  }

  private static boolean isUnreadable(Stuck stuck) {
    return stuck.reason().contains(SerializationException.class.getSimpleName());
  }

  /** Checks that the idle workers report neither a lag nor a deadline, because all have expired. */
  void checkNothingRemains() {
    for (Shop.Kind kind : world.kinds) {
      admin(kind)
          .lag(Shop.NAME)
          .ifPresent(
              lag -> world.require(lag.equals(Lag.NONE), "the idle " + kind + " reports " + lag));
    }
    var pending = admin(Shop.Kind.PROCESS).deadlines(Shop.NAME, Instant.MAX, 10);
    world.require(pending.isEmpty(), "the idle process manager lists the deadlines " + pending);
  }

  long projectedPosition() {
    return world.kinds.contains(Shop.Kind.PROJECTION)
        ? status(Shop.Kind.PROJECTION).stream().mapToLong(WorkerStatus::position).sum()
        : 0;
  }

  List<Stuck> stuck(Shop.Kind kind) {
    return status(kind).stream().flatMap(status -> status.stuck().stream()).toList();
  }

  private void skip(Shop.Kind kind, Stuck stuck) {
    try {
      admin(kind).skip(Shop.NAME, stuck.key());
    } catch (IllegalStateException e) {
      return; // Only a retry can determine the failed input.
    }
    world.trace(() -> "the operator skips " + stuck + " in the " + kind);
    skippedEvents.add(new Skip(kind, stuck.key().replace("stream:", ""), stuck.position()));
    failedCalls.stream()
        .filter(note -> note.order().equals(stuck.key()))
        .forEach(note -> skippedInputs.add(note.input()));
  }

  private boolean resetStoppedProjection() {
    for (Instance instance : world.instancesOf(Shop.Kind.PROJECTION)) {
      if (!instance.isCrashed
          && instance.worker.failure().orElse(null) instanceof ProjectionException e
          && Projector.isPermanent(e)
          && !status(instance.kind).isEmpty()) {
        if (e.needsRebuild()) {
          refill(instance.release, e);
          return true;
        }
        // A missed event that fails cannot be quarantined.
        world.require(
            world.hasProjectedLostEvent || (world.has(Fault.ADDED_TYPE) && e.getCause() != null),
            "a projection has stopped without a reason: " + e);
        reset(instance.kind);
        return true;
      }
    }
    return false;
  }

  /** Stands for a rebuild, which needs threads: the tables are refilled with the given types. */
  private void refill(Release release, ProjectionException reason) {
    world.require(
        hasDiscardedTypes(Shop.Kind.PROJECTION), "a deployment needs a rebuild: " + reason);
    reset(Shop.Kind.PROJECTION);
    ProjectionWorkers.claimOnce(
        Projector.of(
            world.log.direct,
            release.events(),
            world.database.viewOf(null),
            Options.DEFAULT,
            world::wall),
        Shop.inSql(release));
  }
}
