package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.Subject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Erases personal data, and checks rule 14: the data is neither delivered nor stored afterward. */
final class Erasures {

  /** The rule's "about a second", and the time until an instance's next turn. */
  private static final long GRACE_MS = 1_500;

  private final Simulation world;

  /** When each subject was last erased. */
  private final Map<String, Long> forgottenMs = new LinkedHashMap<>();

  /** When the operator erased the steps of each process. */
  private final Map<String, Long> erasedMs = new LinkedHashMap<>();

  private final Set<String> forced = new HashSet<>();

  Erasures(Simulation world) {
    this.world = world;
  }

  static String email(String subject) {
    return "<" + subject + "@example.org>";
  }

  static String address(String order) {
    return "<" + order + " Street>";
  }

  void forget(String subject) {
    world.log.direct.forget(subject);
    world.log.keepTail(); // The application would have to repeat a lost erasure.
    forgottenMs.put(subject, world.nowMs);
  }

  boolean isForgotten(String subject) {
    return forgottenMs.containsKey(subject);
  }

  /** Erases the steps of one process or of all ended processes, as an operator does. */
  void eraseSteps() {
    String chosen = world.pick(world.customers.orders);
    if (StoredStep.of(world.log, chosen).isEmpty()) {
      return;
    }
    WorkerAdmin admin = WorkerAdmin.processes(world.log.direct);
    boolean force = world.random.nextInt(3) == 0;
    boolean erasesAll = world.random.nextBoolean();
    world.trace(
        () -> "the operator erases " + (erasesAll ? "all ended" : chosen) + ", force: " + force);
    List<String> erased = new ArrayList<>();
    if (erasesAll) {
      world.customers.orders.stream().filter(this::hasEnded).forEach(erased::add);
      erased.removeAll(admin.eraseEnded(Shop.NAME, force).unfinished());
    } else {
      try {
        admin.erase(Shop.NAME, chosen, force);
        world.require(
            force || hasEnded(chosen), "rule 14: a running process was erased without force");
        erased.add(chosen);
      } catch (IllegalStateException e) {
        world.require(!force, "rule 14: a forced erasure has failed: " + e);
      }
    }
    for (String order : erased) {
      if (force && !erasedMs.containsKey(order)) {
        forced.add(order);
      }
      erasedMs.putIfAbsent(order, world.nowMs);
      world.customers.replace(order);
      world.log.keepTail();
    }
  }

  private boolean hasEnded(String order) {
    return hasErasedSteps(order)
        || StoredStep.of(world.log, order).stream()
            .map(StoredStep::name)
            .anyMatch(world.processes.endings::contains);
  }

  boolean isForced(String order) {
    return forced.contains(order);
  }

  boolean isErased(String order, StoredStep step) {
    return step.hasSubject() && isForgotten(order);
  }

  boolean hasErasedSteps(String order) {
    return erasedMs.containsKey(order)
        || StoredStep.of(world.log, order).stream().anyMatch(step -> isErased(order, step));
  }

  boolean mustHaveEnded(String order, Instance.Job job) {
    return mustKnow(job, erasedMs.get(order))
        || (mustKnow(job, forgottenMs.get(order))
            && StoredStep.of(world.log, order).stream().anyMatch(StoredStep::hasSubject));
  }

  /** A job that has begun cannot be stopped, however long it is paused. */
  private static boolean mustKnow(Instance.Job job, @Nullable Long erasureMs) {
    return erasureMs != null && job.beganMs() > erasureMs + GRACE_MS;
  }

  void delivered(String subject, String data, Instance instance) {
    if (mustKnow(instance.job(), forgottenMs.get(subject)) && data.contains(email(subject))) {
      world.require(false, "rule 14: a " + instance.kind + " receives erased data: " + data);
    }
  }

  /**
   * A command that overlaps an erasure can store the data again, because the log accepts later
   * events of a subject. The application must then erase again. The toolkit's own records have no
   * such allowance.
   */
  void written(RecordedEvent event, Instance.Job job) {
    String subject = Subject.of(event);
    if (subject != null
        && isForgotten(subject)
        && !mustKnow(job, forgottenMs.get(subject))
        && event.type().equals("Noted")) {
      forget(subject);
    }
  }

  void check() throws SQLException {
    searchEverywhere(forgottenMs.keySet().stream().map(Erasures::email).toList());
    world.log.scavenge(); // The steps that an operator has erased stay on disk until then.
    searchEverywhere(erasedMs.keySet().stream().map(Erasures::address).toList());
  }

  private void searchEverywhere(List<String> values) throws SQLException {
    if (values.isEmpty()) {
      return;
    }
    for (RecordedEvent event : world.log.stored()) {
      search("a " + event.type() + " in " + event.stream(), SimulatedLog.text(event), values);
    }
    search("the database", world.database.dump(), values);
  }

  private void search(String place, String content, List<String> values) {
    values.stream()
        .filter(content::contains)
        .forEach(value -> world.require(false, "rule 14: " + place + " keeps " + value));
  }
}
