package dev.trimaran.cache.core.script;

import dev.trimaran.cache.core.command.Call;
import dev.trimaran.cache.core.model.Arguments;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs scripts, one at a time; the engine implements it. */
public interface ScriptRunner {

  /** A script that has not ended, the request that began it, and how long it has run. */
  record Running(Script script, Arguments request, long milliseconds) {}

  /**
   * Runs a script for a call whose number of keys was checked.
   *
   * @param keys how many keys the call names
   */
  void run(Call call, Script script, int keys, boolean readOnly);

  @Nullable Running running();

  /** Ends the running function, or the running script; refused once it has written. */
  void kill(boolean function);

  /** Whether the code of a library, which begins now, may go on. */
  BooleanSupplier loadTimer();
}
