package dev.trimaran.events.node.table;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowKey;
import dev.trimaran.events.core.table.Rows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the table at one time. Only {@code changed} is mutable, and each list starts with
 * its newest element.
 *
 * @param frozen the changed rows that wait for their flush
 */
record Layers(ChangedRows changed, List<ChangedRows> frozen, List<RunFile> runs) {

  /** Continues a search after {@code changed}, which has returned {@code newest}. */
  @Nullable Row seekOlder(@Nullable Row newest, RowKey key, Direction direction)
      throws IOException {
    return seek(runs, seek(frozen, newest, key, direction), key, direction);
  }

  private static <X extends Exception> @Nullable Row seek(
      List<? extends Rows<X>> layers, @Nullable Row newest, RowKey key, Direction direction)
      throws X {
    Row nearest = newest;
    for (int i = 0; i < layers.size() && !isFinal(nearest, key, direction); i++) {
      nearest = Rows.nearer(nearest, layers.get(i).seek(key, direction), direction);
    }
    return nearest;
  }

  /** The rows of a name are added in ascending order, so an older layer has no higher number. */
  private static boolean isFinal(@Nullable Row found, RowKey key, Direction direction) {
    return found != null && (direction == Direction.BACKWARDS || found.key().equals(key));
  }

  long heapBytes() {
    long bytes = changed.heapBytes();
    for (ChangedRows rows : frozen) {
      bytes += rows.heapBytes();
    }
    return bytes;
  }

  Layers freeze() {
    return new Layers(
        new ChangedRows(), Stream.concat(Stream.of(changed), frozen.stream()).toList(), runs);
  }

  /** Replaces adjacent runs with a run. Without such inputs, replaces the oldest frozen rows. */
  Layers with(RunFile output, List<RunFile> inputs) {
    List<RunFile> newRuns = new ArrayList<>(runs);
    newRuns.add(inputs.isEmpty() ? 0 : runs.indexOf(inputs.getFirst()), output);
    newRuns.removeAll(inputs);
    List<ChangedRows> newFrozen = inputs.isEmpty() ? frozen.subList(0, frozen.size() - 1) : frozen;
    return new Layers(changed, List.copyOf(newFrozen), List.copyOf(newRuns));
  }
}
