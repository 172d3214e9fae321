package dev.trimaran.learn.solutions;

import dev.trimaran.learn.show.ShowEvent;
import dev.trimaran.learn.views.ReadSide;
import dev.trimaran.learn.views.Recorded;
import dev.trimaran.learn.views.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Numbered tables; one row says which is in use, and one which is being built. */
public final class MyReadSide implements ReadSide {

  private final ReadSide.Context context;
  private final Tables tables;

  public MyReadSide(ReadSide.Context context) {
    this.context = context;
    tables = context.tables();
  }

  private long live() {
    return tables.get("control", "live", 0);
  }

  private long newest() {
    return tables.get("control", "newest", 0);
  }

  private long checkpoint(long generation) {
    return tables.get("checkpoints", "sold" + generation, -1);
  }

  @Override
  public void work() {
    advance(live());
    if (newest() != live()) {
      advance(newest());
      if (checkpoint(newest()) >= checkpoint(live())) {
        tables.commit(
            List.of(new Tables.Put("control", "live", newest()), new Tables.Drop("sold" + live())));
      }
    }
  }

  private void advance(long generation) {
    List<Recorded> page = context.page(checkpoint(generation) + 1);
    if (page.isEmpty()) {
      return;
    }
    String table = "sold" + generation;
    Map<String, Long> deltas = new TreeMap<>();
    for (Recorded recorded : page) {
      if (recorded.event() instanceof ShowEvent.Reserved(var _, int seats)) {
        deltas.merge(recorded.show(), (long) seats, Long::sum);
      } else if (recorded.event() instanceof ShowEvent.Cancelled(var _, int seats)) {
        deltas.merge(recorded.show(), (long) -seats, Long::sum);
      }
    }
    List<Tables.Change> changes = new ArrayList<>();
    deltas.forEach((show, delta) ->
        changes.add(new Tables.Put(table, show, tables.get(table, show, 0) + delta)));
    changes.add(new Tables.Put("checkpoints", table, page.getLast().position()));
    tables.commit(changes);
  }

  @Override
  public void rebuild() {
    List<Tables.Change> start = new ArrayList<>();
    if (newest() != live()) {
      start.add(new Tables.Drop("sold" + newest()));
    }
    start.add(new Tables.Put("control", "newest", newest() + 1));
    tables.commit(start);
  }

  @Override
  public Optional<ReadSide.Answer> query(String show, long atLeast) {
    long position = checkpoint(live());
    return position < atLeast
        ? Optional.empty()
        : Optional.of(new ReadSide.Answer(tables.get("sold" + live(), show, 0), position));
  }
}
