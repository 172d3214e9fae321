package dev.trimaran.cache.cluster.proof;

import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Version;

/** A message between a primary and a replica. It carries both incarnation numbers and the epoch. */
record ModelFrame(Member from, Member to, int epoch, Body body) {

  sealed interface Body {}

  /** The effect that follows a version. */
  record Next(long after, ModelLog.Effect effect) implements Body {}

  /** Reports the replica's last version and the number of its latest resync. */
  record Ack(long version, int resync) implements Body {}

  record ResyncBegins(int number) implements Body {}

  record ResyncEnds(int number, ModelLog contents) implements Body {}

  @Override
  public String toString() {
    return switch (body) {
      case Next next -> next.effect().toString();
      case Ack ack -> "the ack of " + Version.text(ack.version());
      case ResyncBegins begins -> "the beginning of resync " + begins.number();
      case ResyncEnds ends -> "the end of resync " + ends.number();
    };
  }
}
