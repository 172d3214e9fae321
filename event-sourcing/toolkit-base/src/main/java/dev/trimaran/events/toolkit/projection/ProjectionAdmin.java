package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.process.WorkerStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Controls the projections of a database. */
record ProjectionAdmin(Database database) implements WorkerAdmin {
  private static final ProjectionRegistry REGISTRY =
      new ProjectionRegistry(InstantSource.system(), Options.DEFAULT.lease());

  @Override
  public List<WorkerStatus> list() {
    try {
      database.prepare();
      return database.read(db -> {
        List<WorkerStatus> all = new ArrayList<>();
        for (ProjectionState state : ProjectionState.all(db)) {
          all.add(status(db, state));
        }
        return all;
      });
    } catch (SQLException e) {
      throw Projector.wrapFailure("list", "projections", e);
    }
  }

  private static WorkerStatus status(Connection db, ProjectionState state) throws SQLException {
    boolean leased = !REGISTRY.holder(db, state.name()).isEmpty();
    List<String> missed =
        CheckpointDetails.read(
                db, new Ownership(state.name(), state.generation(), state.version(), 0))
            .stream()
            .flatMap(row -> row.coverage(List.of()).missed().keySet().stream())
            .distinct()
            .sorted()
            .toList();
    return new WorkerStatus(
        state.name(),
        leased,
        Optional.empty(),
        state.position(),
        OptionalLong.empty(),
        state.quarantined().stream()
            .map(each -> new Stuck(each.stream(), each.position(), each.error()))
            .toList(),
        leased ? Notes.hung(db, state.name()) : List.of(),
        missed);
  }

  @Override
  public WorkerStatus status(String name) {
    List<WorkerStatus> all = list();
    return all.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the database has no projection named %s, only %s"
                    .formatted(name, all.stream().map(WorkerStatus::name).toList())));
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
        status(name).stuck().stream()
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
    try {
      database.transaction(
          db -> Notes.add(db, name, new Notes.Request(stream, stuck.position(), skip)));
    } catch (SQLException e) {
      throw Projector.wrapFailure("retry", name, e);
    }
    return stuck;
  }

  @Override
  public void reset(String name) {
    Projector.reset(database, status(name).name(), false);
  }

  @Override
  public void delete(String name) {
    if (status(name).leased()) {
      throw new IllegalStateException(
          "projection " + name + " is running and would create its tables again: stop it first");
    }
    Projector.reset(database, name, true);
  }
}
