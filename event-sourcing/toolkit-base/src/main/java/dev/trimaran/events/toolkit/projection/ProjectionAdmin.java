package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Controls the projections of a database. Only the lag needs the log. */
record ProjectionAdmin(Database database, @Nullable EventLog log) implements WorkerAdmin {
  /** The owners' lease durations are unknown here, so no stored lease may count as too long. */
  private static final ProjectionRegistry REGISTRY =
      new ProjectionRegistry(InstantSource.system(), Duration.ofDays(365));

  private record Stored(
      String name,
      boolean leased,
      StoredProgress progress,
      List<Stuck> stuck,
      List<HungCall> hung) {
    static Stored read(Connection db, Ownership current) throws SQLException {
      String name = current.projection();
      boolean leased = !REGISTRY.holder(db, name).isEmpty();
      List<Stuck> stuck =
          Quarantine.list(db, name, current.generation()).stream()
              .map(each -> new Stuck(each.stream(), each.position(), each.error()))
              .toList();
      return new Stored(
          name,
          leased,
          StoredProgress.read(db, current),
          stuck,
          leased ? Notes.hung(db, name) : List.of());
    }
  }

  private <T> T read(Database.Work<T> work) {
    try {
      database.prepare();
      return database.read(work);
    } catch (SQLException e) {
      throw Projector.wrapFailure("list", "projections", e);
    }
  }

  private static Ownership current(Connection db, String name) throws SQLException {
    Ownership current = ProjectionRegistry.find(db, name);
    if (current == null) {
      throw new IllegalArgumentException(
          "the database has no projection named %s, only %s"
              .formatted(name, ProjectionRegistry.names(db)));
    }
    return current;
  }

  private Stored get(String name) {
    return read(db -> Stored.read(db, current(db, name)));
  }

  @Override
  public List<WorkerStatus> list() {
    return read(ProjectionAdmin::all).stream().map(this::statusOf).toList();
  }

  private static List<Stored> all(Connection db) throws SQLException {
    List<Stored> all = new ArrayList<>();
    for (String name : ProjectionRegistry.names(db)) {
      Ownership current = ProjectionRegistry.find(db, name);
      if (current != null) {
        all.add(Stored.read(db, current));
      }
    }
    return all;
  }

  @Override
  public WorkerStatus status(String name) {
    return statusOf(get(name));
  }

  private WorkerStatus statusOf(Stored stored) {
    StoredProgress progress = stored.progress();
    OptionalLong lag = lagOf(progress).stream().mapToLong(Lag::inputs).findFirst();
    return new WorkerStatus(
        stored.name(),
        stored.leased(),
        Optional.empty(),
        progress.position(),
        lag,
        stored.stuck(),
        stored.hung(),
        progress.missedTypes());
  }

  @Override
  public Optional<Lag> lag(String name) {
    return lagOf(read(db -> StoredProgress.read(db, current(db, name))));
  }

  private Optional<Lag> lagOf(StoredProgress progress) {
    return log == null ? Optional.empty() : progress.lag(log, WorkerClock.SYSTEM, List.of());
  }

  @Override
  public List<Stuck> retryAll(String name) {
    List<Stuck> stuck = get(name).stuck();
    // A position holds one request, and an interrupted retry can share its position with another
    // stream's failure. The failure comes first, because the owner resumes interrupted retries
    // itself.
    store(
        name,
        stuck.stream()
            .sorted(Comparator.comparing(each -> each.reason().equals(Quarantine.NOT_ATTEMPTED)))
            .toList(),
        false);
    return stuck;
  }

  @Override
  public List<Stuck> skipAll(String name) {
    List<Stuck> failed =
        get(name).stuck().stream()
            .filter(each -> !each.reason().equals(Quarantine.NOT_ATTEMPTED))
            .toList();
    store(name, failed, true);
    return failed;
  }

  @Override
  public Stuck retry(String name, String key) {
    return request(name, key, false);
  }

  @Override
  public Stuck skip(String name, String key) {
    return request(name, key, true);
  }

  private Stuck request(String name, String stream, boolean skip) {
    Stuck stuck =
        get(name).stuck().stream()
            .filter(each -> each.key().equals(stream))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "stream %s is not stuck in projection %s: its status lists what is stuck"
                        .formatted(stream, name)));
    if (skip && stuck.reason().equals(Quarantine.NOT_ATTEMPTED)) {
      throw new IllegalStateException(
          "the next event of " + stream + " has not failed: retry the stream first");
    }
    store(name, List.of(stuck), skip);
    return stuck;
  }

  private void store(String name, List<Stuck> streams, boolean skip) {
    List<Notes.Request> requests =
        streams.stream().map(each -> new Notes.Request(each.key(), each.position(), skip)).toList();
    try {
      database.transaction(db -> {
        Notes.add(db, name, requests);
        return true;
      });
    } catch (SQLException e) {
      throw Projector.wrapFailure("retry", name, e);
    }
  }

  @Override
  public void reset(String name) {
    Projector.reset(database, get(name).name(), false);
  }

  @Override
  public void delete(String name) {
    if (get(name).leased()) {
      throw new IllegalStateException(
          "projection " + name + " is running and would create its tables again: stop it first");
    }
    Projector.reset(database, name, true);
  }
}
