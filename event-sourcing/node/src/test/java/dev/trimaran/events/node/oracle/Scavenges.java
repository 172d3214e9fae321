package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.model.CommandResult.Written;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;

/**
 * Tracks the latest scavenge point: the event in the log that starts a cleanup of deleted and
 * expired events.
 */
final class Scavenges {

  private final StreamHeads heads;
  private Scavenge latest;

  Scavenges(StreamHeads heads) {
    this.heads = heads;
    this.latest = new Scavenge(ScavengePoint.NONE, heads.scavenged());
  }

  Scavenge latest() {
    return latest;
  }

  /**
   * Checks whether a recorded append starts or stops a scavenge. If it contains several such
   * events, only the last takes effect.
   */
  void onRecorded(EventCommand.Append append, Written written) {
    for (int i = append.writes().size() - 1; i >= 0; i--) {
      StreamAppend write = append.writes().get(i);
      if (write.stream().equals(ScavengePoint.STREAM) && !write.events().isEmpty()) {
        ProposedEvent event = write.events().getLast();
        long revision = written.written().get(i).last();
        switch (event.type()) {
          case ScavengePoint.BEGIN ->
              latest =
                  new Scavenge(
                      new ScavengePoint(event.id(), revision, written.position(), false),
                      heads.scavenge(latest.removed(), append.created()));
          case ScavengePoint.STOP ->
              latest = new Scavenge(latest.point().asStopped(), latest.removed());
          default -> {
            // An event of another type in this stream has no effect.
          }
        }
        return;
      }
    }
  }
}
