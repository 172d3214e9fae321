package dev.trimaran.server.node;

import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import java.time.Instant;
import dev.trimaran.base.port.LinkFaults;
import org.jspecify.annotations.Nullable;

/**
 * What is built into a node for people who watch it, and break it.
 *
 * @param trace takes the lines of all Raft groups; null where none are kept
 */
public record Instruments(@Nullable Consumer<String> trace, LinkFaults faults) {

  public static final Instruments NONE = new Instruments(null, LinkFaults.NONE);

  /** The time of a line of the trace. */
  public static long micros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }
}
