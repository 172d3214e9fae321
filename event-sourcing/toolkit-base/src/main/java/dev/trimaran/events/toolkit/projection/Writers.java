package dev.trimaran.events.toolkit.projection;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The writers of all partitions of a generation, for work that spans the partitions. */
record Writers(List<ReadModelWriter> all) implements AutoCloseable {

  static Writers open(ProjectionTask task, int parts, InterruptibleWaits waits)
      throws SQLException {
    // A writer that cannot be created closes the connection that its predecessors have used.
    List<ReadModelWriter> all = new ArrayList<>();
    for (int part = 0; part < parts; part++) {
      all.add(new ReadModelWriter(task, new Partition(part, parts), waits, () -> true));
    }
    return new Writers(all);
  }

  ReadModelWriter of(String stream) {
    return all.get(Partition.of(stream, all.size()).number());
  }

  @Override
  public void close() throws SQLException {
    for (ReadModelWriter writer : all) {
      writer.close();
    }
  }
}
