package dev.trimaran.cache.core.engine;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.script.Interpreter;
import dev.trimaran.cache.core.server.HostProcess;
import java.util.function.LongSupplier;

/**
 * The dependencies of the engine, which its shell provides.
 *
 * @param journal takes the changes
 * @param nanoTime a monotonic clock that times commands
 * @param process reports and actions that need the process
 * @param interpreter compiles scripts
 */
public record EngineContext(
    Randomness randomness,
    Journal journal,
    LongSupplier nanoTime,
    HostProcess process,
    Interpreter interpreter) {

  /** Without a clock, a process and scripts: commands take no time. */
  public static EngineContext of(Randomness randomness, Journal journal) {
    return new EngineContext(randomness, journal, () -> 0, HostProcess.NONE, Interpreter.NONE);
  }
}
