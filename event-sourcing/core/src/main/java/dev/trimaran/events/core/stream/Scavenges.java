package dev.trimaran.events.core.stream;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import java.util.ArrayList;
import java.util.List;

/**
 * The scavenge points in the log. The value is identical on all nodes that have applied the same
 * entries.
 *
 * @param count the number of points, which are numbered from 0
 * @param times the points whose time exceeds that of every later point, in log order. Unless clocks
 *     have gone backward, this is only the latest point.
 */
public record Scavenges(ScavengePoint latest, long count, List<Time> times) {

  public static final Scavenges NONE = new Scavenges(ScavengePoint.NONE, 0, List.of());

  /** The time of a point, in milliseconds since 1970. */
  public record Time(long number, long millis) {}

  /**
   * Returns the value after a recorded append, which may start or stop a scavenge. If the append
   * has several such events, only the last takes effect.
   */
  public Scavenges after(EventCommand.Append append, CommandResult.Written written) {
    for (int i = append.writes().size() - 1; i >= 0; i--) {
      StreamAppend write = append.writes().get(i);
      if (write.stream().equals(ScavengePoint.STREAM) && !write.events().isEmpty()) {
        ProposedEvent event = write.events().getLast();
        long revision = written.written().get(i).last();
        return switch (event.type()) {
          case ScavengePoint.BEGIN ->
              with(
                  new ScavengePoint(event.id(), revision, written.position(), false),
                  append.created());
          case ScavengePoint.STOP -> new Scavenges(latest.asStopped(), count, times);
          default -> this;
        };
      }
    }
    return this;
  }

  /** Returns this value with one more point. */
  public Scavenges with(ScavengePoint point, long millis) {
    List<Time> kept = new ArrayList<>(times);
    kept.removeIf(time -> time.millis <= millis);
    kept.add(new Time(count, millis));
    return new Scavenges(point, count + 1, List.copyOf(kept));
  }

  /** Returns the latest time of the points from a number on. */
  long maxMillisFrom(long number) {
    return times.stream().filter(time -> time.number >= number).findFirst().orElseThrow().millis;
  }

  public void encode(Encoder out) {
    out.i64(latest.id().high()).i64(latest.id().low());
    out.varint(latest.revision() + 1).varint(latest.position() + 1).flag(latest.stopped());
    out.varint(count).varint(times.size());
    times.forEach(time -> out.varint(time.number).i64(time.millis));
  }

  public static Scavenges decode(Decoder in) throws DecodeException {
    var id = new EventId(in.i64(), in.i64());
    var latest = new ScavengePoint(id, in.varint() - 1, in.varint() - 1, in.flag());
    long count = in.varint();
    List<Time> times = new ArrayList<>();
    for (int remaining = in.count(9); remaining > 0; remaining--) {
      times.add(new Time(in.varint(), in.i64()));
    }
    return new Scavenges(latest, count, List.copyOf(times));
  }
}
