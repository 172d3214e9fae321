package dev.trimaran.learn.solutions;

import dev.trimaran.learn.show.ShowEvent;
import dev.trimaran.learn.views.Recorded;
import dev.trimaran.learn.views.SeatProjection;
import dev.trimaran.learn.views.Tables;
import java.util.List;

/** Rows and checkpoint in one commit. */
public final class MyProjection implements SeatProjection {

  private final Tables tables;

  public MyProjection(Tables tables) {
    this.tables = tables;
  }

  @Override
  public long checkpoint() {
    return tables.get("progress", "checkpoint", -1);
  }

  @Override
  public void handle(Recorded recorded) {
    if (recorded.position() != checkpoint() + 1) {
      return;
    }
    String show = recorded.show();
    long size = tables.get("size", show, 0);
    long sold = size - tables.get("free", show, 0);
    switch (recorded.event()) {
      case ShowEvent.Opened(int seats) -> size = seats;
      case ShowEvent.Resized(int seats) -> size = seats;
      case ShowEvent.Reserved(var _, int seats) -> sold += seats;
      case ShowEvent.Cancelled(var _, int seats) -> sold -= seats;
    }
    var progress = new Tables.Put("progress", "checkpoint", recorded.position());
    tables.commit(
        List.of(
            new Tables.Put("size", show, size),
            new Tables.Put("free", show, size - sold),
            progress));
  }
}
