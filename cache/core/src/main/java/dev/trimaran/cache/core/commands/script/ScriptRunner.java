package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs scripts one at a time. The cache engine implements this interface. */
public interface ScriptRunner {

  /** A running script, the request that started it, and its elapsed time. */
  record Running(Script script, Arguments request, long milliseconds) {}

  /**
   * Runs a script and writes its result as the call's reply.
   *
   * @param keys the number of key arguments, which the caller must already have validated
   */
  void run(Call call, Script script, int keys, boolean readOnly);

  @Nullable Running running();

  /**
   * Kills the running function or script. Throws the error reply if the script has already executed
   * a write.
   */
  void kill(boolean function);

  /**
   * Starts the timer for loading a library. The returned supplier reports whether loading may
   * continue.
   */
  BooleanSupplier loadTimer();
}
