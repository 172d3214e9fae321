package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.script.Script;
import dev.trimaran.cache.core.commands.script.ScriptHost;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A Lua state for running client code. It has no libraries for accessing files, running processes
 * or loading code. {@code sandbox.lua} selects the globals that scripts can see and makes them
 * read-only.
 */
final class Sandbox implements AutoCloseable {

  private static final List<String> NATIVE_LIBRARIES =
      List.of("base", "table", "string", "math", "debug");

  /**
   * The first byte of precompiled Lua bytecode. Bytecode is rejected, because Lua 5.1 would run it
   * without verification.
   */
  private static final byte BYTECODE_MARKER = 0x1B;

  /** The Lua stack index of the error handler while a script is running. */
  private static final int HANDLER_INDEX = 1;

  private final LuaMemory memory;
  private final Lua lua;
  private final RedisLibrary redis;
  private final FunctionRegistry registry;
  private final ResultWriter results;
  private final JsonSettings json = new JsonSettings();

  // Registry references to the values that sandbox.lua returns.
  private final int handler;
  private final int globals;
  private final int libraryGlobals;
  private final int scope;

  private String errorPosition = "";
  private long collectedBytes;

  Sandbox(LuaMemory memory, long seed) {
    this.memory = memory;
    lua = new Lua(memory);
    redis = new RedisLibrary(lua);
    registry = new FunctionRegistry();
    results = new ResultWriter(lua);
    for (String name : NATIVE_LIBRARIES) {
      lua.pushNative("luaopen_" + name);
      expect(lua.call(0, 0, 0, () -> true));
    }
    expect(lua.load(source(), "=sandbox"));
    pushLibraries(seed);
    expect(lua.call(1, 4, 0, () -> true));
    scope = lua.ref();
    libraryGlobals = lua.ref();
    globals = lua.ref();
    handler = lua.ref();
  }

  private static byte[] source() {
    try (InputStream in = Sandbox.class.getResourceAsStream("sandbox.lua")) {
      return requireNonNull(in, "sandbox.lua").readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void pushLibraries(long seed) {
    lua.newTable(0, 0);
    lua.define("caught", this::onErrorCaught);
    lua.define("register_function", registry::register);
    new RandomLibrary(seed).define(lua);
    library("redis", redis::define);
    library("cjson", json::define);
    library("cmsgpack", new MessagePackLibrary(lua)::define);
    library("bit", BitLibrary::define);
    library("struct", new StructLibrary(lua)::define);
  }

  private void library(String name, Consumer<Lua> contents) {
    lua.newTable(0, 0);
    contents.accept(lua);
    lua.setField(name);
  }

  private void expect(int status) {
    if (status != Lua.OK) {
      throw new InvariantViolation("cannot initialize the sandbox: " + lua.text(-1));
    }
  }

  /**
   * Called from Lua whenever an error is caught. The outermost error handler passes the error's
   * source position as an argument.
   */
  private int onErrorCaught(Lua caller) {
    caller.restoreHook();
    if (caller.top() > 0) {
      errorPosition = caller.text(1);
    }
    return 0;
  }

  Interpreter.Routine compile(String name, byte[] body) {
    compile(body, "@user_script", "ERR Error compiling script (new function): ");
    return new CompiledRoutine(name, lua.ref(), false);
  }

  /** Compiles code and pushes the resulting function. */
  private void compile(byte[] code, String source, String errorPrefix) {
    if (code.length > 0 && code[0] == BYTECODE_MARKER) {
      throw new CommandException(
          errorPrefix + "compiled Lua is not accepted; send the source code");
    }
    int status = lua.load(code, source);
    if (status != Lua.OK) {
      String error = status == Lua.OUT_OF_MEMORY ? outOfMemory() : syntaxError(errorPrefix);
      clean();
      throw new CommandException(inUtf8(error));
    }
  }

  private String syntaxError(String prefix) {
    try {
      return prefix + lua.text(-1);
    } catch (LuaError e) {
      return outOfMemory(); // The error quotes a token that is too large.
    }
  }

  List<Script> load(byte[] code, BooleanSupplier mayContinue) {
    lua.pushRef(handler);
    compile(code, "@user_function", "ERR Error compiling function: ");
    setLoading(true);
    registry.begin((name, function) -> new CompiledRoutine(name, function, true));
    int status = lua.call(0, 0, HANDLER_INDEX, mayContinue);
    List<Script> functions = registry.end();
    boolean failed = status != Lua.OK || lua.isAborted();
    String error = failed ? error(status, "ERR FUNCTION LOAD timeout") : "";
    clean();
    setLoading(false);
    if (failed) {
      functions.forEach(function -> function.routine().close());
      throw new CommandException("ERR Error registering functions: " + inUtf8(error));
    }
    return functions;
  }

  /**
   * Selects which globals Lua code sees: the restricted set that is available during {@code
   * FUNCTION LOAD}, or the normal set.
   */
  private void setLoading(boolean enabled) {
    lua.pushRef(scope);
    lua.pushRef(enabled ? libraryGlobals : globals);
    lua.setField("__index");
    lua.pop();
  }

  private static String inUtf8(String bytes) {
    return new String(bytes.getBytes(ISO_8859_1), UTF_8);
  }

  /** A script or a function. */
  private final class CompiledRoutine implements Interpreter.Routine {
    private final String name;
    private final int reference;
    private final boolean isFunction;

    CompiledRoutine(String name, int reference, boolean isFunction) {
      this.name = name;
      this.reference = reference;
      this.isFunction = isFunction;
    }

    @Override
    public void run(ScriptHost host, Arguments request, int keys, Reply reply) {
      redis.host(host);
      json.reset();
      errorPosition = "";
      int mark = reply.length();
      try {
        lua.pushRef(handler);
        lua.pushRef(reference);
        pushArguments(request, keys);
        int status = lua.call(isFunction ? 2 : 0, 1, HANDLER_INDEX, host::mayContinue);
        mark = reply.length(); // Keep any Pub/Sub messages that the script sent to its own client.
        if (status == Lua.OK && !lua.isAborted()) {
          results.write(reply, host.resp3());
        } else {
          ResultWriter.line(reply, '-', failure(status));
        }
      } catch (LuaError e) {
        reply.rewind(mark);
        ResultWriter.line(reply, '-', failure(Lua.OUT_OF_MEMORY));
      }
      redis.host(null);
      clean();
    }

    /**
     * Makes the request's keys and arguments available to the Lua code. A function receives them as
     * parameters, and a script reads them from the globals KEYS and ARGV.
     */
    private void pushArguments(Arguments request, int keys) {
      if (isFunction) {
        pushList(request, 3, 3 + keys);
        pushList(request, 3 + keys, request.count());
        return;
      }
      lua.pushRef(globals);
      lua.pushName("KEYS");
      pushList(request, 3, 3 + keys);
      lua.set(-3);
      lua.pushName("ARGV");
      pushList(request, 3 + keys, request.count());
      lua.set(-3);
      lua.pop();
    }

    private String failure(int status) {
      String text = error(status, "ERR Script killed by user with SCRIPT KILL...");
      return text
          + " script: "
          + name
          + (errorPosition.isEmpty() ? "" : ", on " + errorPosition)
          + ".";
    }

    @Override
    public void close() {
      lua.release(reference);
    }
  }

  private void pushList(Arguments request, int from, int to) {
    lua.newTable(to - from, 0);
    for (int i = from; i < to; i++) {
      lua.push(request.array(), request.offset(i), request.length(i));
      lua.setElement(-2, i - from + 1);
    }
  }

  /**
   * Returns the error reply for the Lua error on top of the stack. If the call was aborted by a
   * timeout or a kill command, returns the message passed as {@code killed}.
   */
  private String error(int status, String killed) {
    if (lua.isAborted()) {
      return lua.isExhausted() ? outOfMemory() : killed;
    }
    try {
      if (status == Lua.OUT_OF_MEMORY) {
        return outOfMemory();
      }
      if (lua.type(-1) == Lua.TABLE) {
        return lua.field(lua.top(), "err") == Lua.STRING ? lua.text(-1) : "ERR unknown error";
      }
      String text = lua.text(-1);
      return text.endsWith(Lua.NO_MEMORY) ? outOfMemory() : "ERR " + text;
    } catch (LuaError e) {
      return outOfMemory(); // The error itself is too large.
    }
  }

  private String outOfMemory() {
    return "OOM scripts need more memory than 'script-max-memory' allows ("
        + memory.maxBytes()
        + " bytes) or than is free on the heap";
  }

  /**
   * Empties the Lua stack after a script. Also collects garbage if there may be enough of it to
   * reduce the memory available to the next script.
   */
  private void clean() {
    memory.releaseBuffers();
    lua.top(0);
    long garbage = lua.usedBytes() - collectedBytes;
    if (garbage > memory.maxBytes() / 16 || !memory.hasRoom(garbage)) {
      lua.pushRef(globals);
      for (String name : List.of("KEYS", "ARGV")) {
        lua.pushNil();
        lua.setField(name);
      }
      lua.top(0);
      collect();
    }
  }

  void collect() {
    lua.collect();
    collectedBytes = lua.usedBytes();
  }

  long usedBytes() {
    return lua.usedBytes();
  }

  @Override
  public void close() {
    lua.close();
  }
}
