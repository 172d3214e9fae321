package dev.trimaran.server.node;

import dev.trimaran.base.port.LinkFaults;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tracing and fault injection hooks of a node.
 *
 * @param trace the consumer of the trace lines of all Raft groups, or null if tracing is disabled
 */
public record Instruments(@Nullable Consumer<String> trace, LinkFaults faults) {

  public static final Instruments NONE = new Instruments(null, LinkFaults.NONE);

  /** Returns the timestamp for a trace line, in microseconds since the Unix epoch. */
  public static long micros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }
}
