package dev.trimaran.server.host;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.LinkFaults;
import io.grpc.ServerServiceDefinition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The tracing and fault injection hooks of a node.
 *
 * @param trace the consumer of the trace lines of all Raft groups, or null if tracing is disabled
 * @param disks wraps the disk of the Raft groups and the disk of the cache
 * @param services wraps each gRPC service of the key-value store and the event store
 */
public record Instruments(
    @Nullable Consumer<String> trace,
    LinkFaults faults,
    UnaryOperator<Disk> disks,
    UnaryOperator<ServerServiceDefinition> services) {

  public static final Instruments NONE = new Instruments(null, LinkFaults.NONE);

  /** Creates hooks that leave the disks and the gRPC services unchanged. */
  public Instruments(@Nullable Consumer<String> trace, LinkFaults faults) {
    this(trace, faults, UnaryOperator.identity(), UnaryOperator.identity());
  }

  /** Returns the timestamp for a trace line, in microseconds since the Unix epoch. */
  public static long micros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }
}
