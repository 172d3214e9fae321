package dev.trimaran.events.node.table;

import dev.trimaran.base.port.Disk;
import dev.trimaran.events.core.table.RowCursor;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** The runs of the current table, for the scrub of the event store's Raft group. */
public record ScrubbedTable(Supplier<EventTable> table, Disk disk) implements ScrubbedFiles {

  private static final int USUAL_ROW_BYTES = 28;

  @Override
  public List<String> list() {
    return table.get().layers().runs().stream().map(RunFile::path).toList();
  }

  @Override
  public String describe(String name) {
    return disk.describe(name);
  }

  @Override
  public FileCheck check(String name) throws IOException {
    for (RunFile run : table.get().layers().runs()) {
      if (run.path().equals(name)) {
        RowCursor<IOException> rows = run.cursor();
        return () -> list().contains(name) ? step(rows) : 0;
      }
    }
    return FileCheck.NOTHING;
  }

  private static long step(RowCursor<IOException> rows) throws IOException {
    long bytes = 0;
    while (bytes < FileCheck.STEP_BYTES && rows.next() != null) {
      bytes += USUAL_ROW_BYTES;
    }
    return bytes;
  }

  @Override
  public void repair(String name) {
    EventTable current = table.get();
    if (list().contains(name)) {
      current.damage().complete(new IOException(describe(name) + " is damaged. " + RunFile.REMEDY));
    }
  }
}
