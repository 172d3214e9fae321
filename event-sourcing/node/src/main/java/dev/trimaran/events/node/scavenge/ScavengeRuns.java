package dev.trimaran.events.node.scavenge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Starts and stops scavenges, which free the disk space of deleted and expired events. It does so
 * by writing events called <em>scavenge points</em> to the log, and every node acts on those
 * events. If two nodes start a scavenge concurrently, one write is rejected. The node whose write
 * was rejected returns the scavenge that the other node started.
 */
public final class ScavengeRuns implements Scavenging {

  private static final int MAX_ATTEMPTS = 5;

  private final Scavenger scavenger;
  private final Heads heads;
  private final EventWriter writer;
  private final World world;

  public ScavengeRuns(Scavenger scavenger, Heads heads, EventWriter writer, World world) {
    this.scavenger = scavenger;
    this.heads = heads;
    this.writer = writer;
    this.world = world;
  }

  @Override
  public Run start() {
    return startAsync(MAX_ATTEMPTS).join();
  }

  /** Same as {@link #start}, but does not block. */
  public CompletableFuture<Run> startAsync() {
    return startAsync(MAX_ATTEMPTS);
  }

  private CompletableFuture<Run> startAsync(int attempts) {
    long last;
    try {
      last = last();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    ScavengePoint point = heads.scavenges().latest();
    if (scavenger.isRunning(point)) {
      return CompletableFuture.completedFuture(new Run(Scavenger.text(point.id()), false));
    }
    if (attempts == 0) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "cannot write to the stream "
                  + ScavengePoint.STREAM
                  + ": it is permanently deleted, or other writers keep changing it"));
    }
    EventId id = EventId.random(world.randomness());
    return write(last, id, ScavengePoint.BEGIN)
        .thenCompose(written ->
            written
                ? CompletableFuture.completedFuture(new Run(Scavenger.text(id), true))
                : startAsync(attempts - 1));
  }

  @Override
  public boolean stop(String id) {
    return stopAsync(id, MAX_ATTEMPTS).join();
  }

  /** Same as {@link #stop}, but does not block. */
  public CompletableFuture<Boolean> stopAsync(String id) {
    return stopAsync(id, MAX_ATTEMPTS);
  }

  private CompletableFuture<Boolean> stopAsync(String id, int attempts) {
    long last;
    try {
      last = last();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    ScavengePoint point = heads.scavenges().latest();
    if (attempts == 0 || !scavenger.isRunning(point) || !Scavenger.text(point.id()).equals(id)) {
      return CompletableFuture.completedFuture(false);
    }
    return write(last, EventId.random(world.randomness()), ScavengePoint.STOP)
        .thenCompose(written ->
            written ? CompletableFuture.completedFuture(true) : stopAsync(id, attempts - 1));
  }

  /**
   * Returns the last revision of the stream of scavenge points. Call this method before reading the
   * latest scavenge point, and use the result as the expected revision of the next write. That
   * write is then rejected if another scavenge point has been written in the meantime.
   */
  private long last() throws IOException {
    return heads.head(ScavengePoint.STREAM).state().revision();
  }

  /**
   * Writes an event. The future yields true on success, or false if another node wrote an event
   * first.
   */
  private CompletableFuture<Boolean> write(long last, EventId id, String type) {
    var event =
        new ProposedEvent(id, type, ContentType.JSON, "{}".getBytes(UTF_8), new byte[0], List.of());
    var append =
        new StreamAppend(
            ScavengePoint.STREAM,
            last < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(last),
            List.of(event));
    return writer
        .write(new EventCommand.Append(world.clock().currentTimeMillis(), List.of(append), null))
        .thenApply(CommandResult.Written.class::isInstance);
  }

  @Override
  public ScavengeStatus status() {
    return scavenger.status();
  }
}
