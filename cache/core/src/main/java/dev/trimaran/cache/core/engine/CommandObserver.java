package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.server.Counters;
import dev.trimaran.cache.core.commands.server.Latencies;
import dev.trimaran.cache.core.commands.server.Monitors;
import dev.trimaran.cache.core.commands.server.Secrets;
import dev.trimaran.cache.core.commands.server.Slowlog;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.topkeys.BigKeys;
import dev.trimaran.cache.core.commands.topkeys.HotKeys;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.packed.TableMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.function.LongSupplier;

/**
 * Observes commands: counts and times them, fills the slow log, and sends them to {@code MONITOR}.
 */
final class CommandObserver {

  private static final long UNKNOWN = CacheEngine.UNKNOWN_TIME;

  private final LongSupplier nanoTime;
  final Counters counters = new Counters();
  final Monitors monitors;
  final Slowlog slowlog;
  final Latencies latencies = new Latencies();
  final HotKeys hotKeys;
  final BigKeys bigKeys;
  private long presetNanos = UNKNOWN;
  private long endNanos = UNKNOWN;

  CommandObserver(
      EngineContext context, Settings settings, Databases databases, ValueLimits limits) {
    slowlog = new Slowlog(new TableMemory(limits));
    nanoTime = context.nanoTime();
    monitors = new Monitors(context.process()::micros);
    hotKeys = new HotKeys(context.randomness());
    bigKeys = new BigKeys(databases);
    settings.watch("slowlog-log-slower-than", v -> slowlog.threshold(Long.parseLong(v)));
    settings.watch("slowlog-max-len", v -> slowlog.length(Integer.parseInt(v)));
    settings.watch("latency-monitor-threshold", v -> latencies.threshold(Long.parseLong(v)));
  }

  long begin(Session session, CommandSpec spec, Arguments request, long nowMs) {
    if (hotKeys.shouldSample()) {
      hotKeys.record(spec, request, session.database(), nowMs);
      bigKeys.refreshIfDue(nowMs);
    }
    long startNanos = presetNanos;
    presetNanos = UNKNOWN;
    return startNanos == UNKNOWN ? nanoTime.getAsLong() : startNanos;
  }

  /** See {@link CacheEngine#timeFrom}. */
  long timeFrom(long startNanos) {
    long ended = endNanos;
    endNanos = UNKNOWN;
    presetNanos = startNanos;
    return ended;
  }

  void end(Session session, CommandSpec spec, Arguments request, long startNanos) {
    endNanos = nanoTime.getAsLong();
    long nanos = endNanos - startNanos;
    spec.stats().recordCall(nanos);
    counters.countCommand();
    long micros = nanos / 1000;
    boolean slow = slowlog.shouldLog(micros) && !spec.is(Flag.SKIP_SLOWLOG);
    if (slow || !monitors.isEmpty()) {
      Arguments redacted = Secrets.redacted(spec, request);
      if (slow) {
        slowlog.add(session, redacted, micros);
      }
      monitors.send(session, spec, redacted);
    }
    latencies.addSample(
        spec.is(Flag.FAST) ? "fast-command" : "command", micros, session.lastRequestMs());
  }
}
