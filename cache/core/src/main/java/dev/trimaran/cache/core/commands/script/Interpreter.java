package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The interface to the implementation of the scripting language. Invalid code causes a {@link
 * CommandException}.
 */
public interface Interpreter {

  /** An interpreter that rejects all code. */
  Interpreter NONE =
      new Interpreter() {
        @Override
        public Routine compile(String name, byte[] body) {
          throw new CommandException("ERR scripting is not available in this cache");
        }

        @Override
        public List<Script> load(byte[] code, BooleanSupplier mayContinue) {
          throw new CommandException("ERR scripting is not available in this cache");
        }
      };

  /** Compiled code. */
  interface Routine {

    /**
     * Runs the code and writes its result or error as one reply.
     *
     * @param request the {@code EVAL} or {@code FCALL} request; the keys start at index 3 and are
     *     followed by the arguments
     * @param keys the number of keys
     */
    void run(ScriptHost host, Arguments request, int keys, Reply reply);

    /** Frees the compiled code. It must not be run afterward. */
    void close();
  }

  /**
   * Compiles a script. {@code body} is the code without its shebang ({@code #!}) line, and {@code
   * name} appears in error messages.
   */
  Routine compile(String name, byte[] body);

  /**
   * Runs the code of a library and returns the functions that the code registers. The code must not
   * include the library's first ({@code #!}) line.
   *
   * @param mayContinue a check that is called periodically; if it returns false, loading fails with
   *     an error
   */
  List<Script> load(byte[] code, BooleanSupplier mayContinue);

  /** Returns the memory used by the code and values of scripts, in bytes. */
  default long scriptBytes() {
    return 0;
  }

  /** Returns the memory used by the code and values of functions, in bytes. */
  default long functionBytes() {
    return 0;
  }

  /** Sets the combined memory limit for scripts and functions, in bytes. */
  default void maxBytes(long bytes) {}

  /** Frees the memory of the routines that were closed. */
  default void collect() {}

  /** Loads libraries that another node has accepted, regardless of this node's free memory. */
  default void withoutLimits(Runnable loading) {
    loading.run();
  }
}
