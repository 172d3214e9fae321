package dev.trimaran.cache.core.engine;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.server.HostProcess;
import java.util.function.LongSupplier;

/**
 * The dependencies of the engine. They are provided by the shell, the code around the engine that
 * performs I/O.
 *
 * @param journal receives the requests that reproduce each change to the data
 * @param nanoTime a monotonic clock for timing commands
 * @param process provides information about the server process and performs actions such as
 *     shutdown
 * @param interpreter compiles scripts
 */
public record EngineContext(
    Randomness randomness,
    Journal journal,
    LongSupplier nanoTime,
    HostProcess process,
    Interpreter interpreter) {

  /**
   * Creates a context without a clock, a host process or scripting. Because there is no clock,
   * every command is measured as taking no time.
   */
  public static EngineContext of(Randomness randomness, Journal journal) {
    return new EngineContext(randomness, journal, () -> 0, HostProcess.NONE, Interpreter.NONE);
  }
}
