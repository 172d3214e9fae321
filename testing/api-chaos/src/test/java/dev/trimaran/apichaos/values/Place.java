package dev.trimaran.apichaos.values;

import dev.trimaran.apichaos.values.ReadTable.Notation;
import dev.trimaran.apichaos.values.ValueType.Kind;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The places in which Trimaran stores an application's values. */
enum Place {
  EVENT,
  SNAPSHOT,
  ONLY_SNAPSHOT,
  PROCESS_STEP,
  MAP_VALUE,
  MAP_KEY,
  CACHE_GET,
  CACHE_LOAD,
  RAFT_COMMAND,
  RAFT_STATE,
  RAFT_RESTART;

  Notation notation() {
    if (this == RAFT_COMMAND) {
      return Notation.RAFT_COMMAND;
    }
    return this == RAFT_STATE || this == RAFT_RESTART ? Notation.RAFT_STATE : Notation.JSON;
  }

  /** Returns whether an unreadable value must be a miss instead of an error. */
  boolean canRecompute() {
    return this == SNAPSHOT || this == CACHE_LOAD;
  }

  /** Returns whether the error for a possible rename must show how to declare a dropped field. */
  boolean suggestsDeclaration() {
    return this == EVENT || this == PROCESS_STEP || this == MAP_VALUE;
  }

  boolean accepts(Version.Pair pair) {
    if (this == MAP_KEY) {
      return Stream.concat(pair.before().root().parts(), pair.after().root().parts())
          .noneMatch(type -> type.is(Kind.SET) || type.is(Kind.MAP));
    }
    return this == RAFT_RESTART
        ? RaftPlaces.usesNode(pair)
        : notation() == Notation.JSON || RaftPlaces.accepts(pair);
  }

  Outcome transfer(Trial trial, ClientPlaces clients, Path directory) {
    try {
      return switch (this) {
        case EVENT -> ToolkitPlaces.event(trial);
        case SNAPSHOT -> ToolkitPlaces.snapshot(trial);
        case ONLY_SNAPSHOT -> ToolkitPlaces.onlySnapshot(trial);
        case PROCESS_STEP -> ToolkitPlaces.step(trial);
        case MAP_VALUE -> clients.mapValue(trial);
        case MAP_KEY -> clients.mapKey(trial);
        case CACHE_GET -> clients.cacheGet(trial);
        case CACHE_LOAD -> clients.cacheLoad(trial);
        case RAFT_COMMAND -> RaftPlaces.command(trial);
        case RAFT_STATE -> RaftPlaces.state(trial);
        case RAFT_RESTART -> RaftPlaces.restart(trial, directory);
      };
    } catch (RuntimeException e) {
      return new Outcome.Crashed(e.toString());
    }
  }
}
