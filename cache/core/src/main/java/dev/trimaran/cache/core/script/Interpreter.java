package dev.trimaran.cache.core.script;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.reply.Reply;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The port to the language of scripts. Code that it refuses is a {@link CommandException}. */
public interface Interpreter {

  /** Refuses all code. */
  Interpreter NONE =
      new Interpreter() {
        @Override
        public Routine compile(String name, byte[] body) {
          throw new CommandException("ERR scripting is not available in this cache");
        }

        @Override
        public List<Script> load(byte[] code, BooleanSupplier goesOn) {
          throw new CommandException("ERR scripting is not available in this cache");
        }
      };

  /** Compiled code. */
  interface Routine {

    /**
     * Runs it, and writes its result or its error as one reply.
     *
     * @param request {@code EVAL} or {@code FCALL}: keys begin at index 3, the arguments follow
     * @param keys how many keys there are
     */
    void run(ScriptHost host, Arguments request, int keys, Reply reply);

    /** Frees it; it does not run again. */
    void close();
  }

  /** Compiles the body of a script, which has no shebang; errors repeat the name. */
  Routine compile(String name, byte[] body);

  /**
   * Runs the code of a library, which has no shebang, and returns the functions that it registers.
   *
   * @param goesOn asked from time to time; false ends the code with an error
   */
  List<Script> load(byte[] code, BooleanSupplier goesOn);

  /** Bytes that the code and the values of scripts take. */
  default long scriptBytes() {
    return 0;
  }

  /** Bytes that the code and the values of functions take. */
  default long functionBytes() {
    return 0;
  }

  /** Sets the most bytes of both together. */
  default void maxBytes(long bytes) {}

  /** Frees the memory of the routines that were closed. */
  default void collect() {}
}
