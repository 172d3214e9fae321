package dev.trimaran.server.admission;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Evicts a client that holds memory and makes no progress, but only while memory is short. */
public final class StallTimer {

  /** The memory that one client holds. All methods run on the connection's event loop. */
  public interface Holder {
    /** The timer stops when this method returns false. */
    boolean isHolding();

    /** Returns the number of bytes transferred so far. */
    long progress();

    /** Returns how many bytes must be transferred to count as progress. */
    default long minProgress() {
      return 4 << 10;
    }

    /** Called every second without progress while memory is short. */
    void stalled(int seconds);
  }

  private final ClientConnection connection;
  private final Holder holder;
  private @Nullable Future<?> ticks;
  private long progress;
  private long denials;
  private int stalledSeconds;

  public StallTimer(ClientConnection connection, Holder holder) {
    this.connection = connection;
    this.holder = holder;
  }

  /** Starts the timer if the holder has memory, and the timer is not running. */
  public void update() {
    if (ticks == null && holder.isHolding()) {
      progress = holder.progress();
      denials = connection.admission.denials();
      stalledSeconds = 0;
      ticks = connection.loop().scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
    }
  }

  public void stop() {
    if (ticks != null) {
      ticks.cancel(false);
      ticks = null;
    }
  }

  private void tick() {
    long denialsBefore = denials;
    denials = connection.admission.denials();
    if (!holder.isHolding()) {
      stop();
    } else if (holder.progress() - progress >= holder.minProgress()) {
      progress = holder.progress();
      stalledSeconds = 0;
    } else {
      stalledSeconds++;
      if (denials != denialsBefore || connection.admission.isShortOfMemory()) {
        holder.stalled(stalledSeconds);
      }
    }
  }
}
