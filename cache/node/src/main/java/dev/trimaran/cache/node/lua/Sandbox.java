package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.InvariantViolation;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.reply.Reply;
import dev.trimaran.cache.core.script.Interpreter;
import dev.trimaran.cache.core.script.Script;
import dev.trimaran.cache.core.script.ScriptHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A Lua state in which code of clients runs. It has no library for files, processes or other code;
 * {@code sandbox.lua} chooses what scripts see, and makes all of it read-only.
 */
final class Sandbox implements AutoCloseable {

  private static final List<String> NATIVE_LIBRARIES =
      List.of("base", "table", "string", "math", "debug");

  /** The first byte of compiled Lua, which Lua 5.1 runs without checking it. */
  private static final byte COMPILED = 0x1B;

  /** The index at which a run has its error handler. */
  private static final int HANDLER = 1;

  private final LuaMemory memory;
  private final Lua lua;
  private final RedisLibrary redis;
  private final FunctionRegistry registry;
  private final ResultWriter results;
  private final JsonSettings json = new JsonSettings();

  // Values of sandbox.lua.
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
    scope = lua.keep();
    libraryGlobals = lua.keep();
    globals = lua.keep();
    handler = lua.keep();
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
    lua.define("caught", this::caught);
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

  /** An error was caught; the outermost handler passes its position. */
  private int caught(Lua caller) {
    caller.caught();
    if (caller.top() > 0) {
      errorPosition = caller.text(1);
    }
    return 0;
  }

  Interpreter.Routine compile(String name, byte[] body) {
    compile(body, "@user_script", "ERR Error compiling script (new function): ");
    return new Kept(name, lua.keep(), false);
  }

  /** Pushes the function of some code. */
  private void compile(byte[] code, String source, String errorPrefix) {
    if (code.length > 0 && code[0] == COMPILED) {
      throw new CommandException(
          errorPrefix + "compiled Lua is not accepted; send the source code");
    }
    int status = lua.load(code, source);
    if (status != Lua.OK) {
      String error = status == Lua.OUT_OF_MEMORY ? outOfMemory() : errorPrefix + lua.text(-1);
      clean();
      throw new CommandException(inUtf8(error));
    }
  }

  List<Script> load(byte[] code, BooleanSupplier goesOn) {
    lua.pushKept(handler);
    compile(code, "@user_function", "ERR Error compiling function: ");
    loading(true);
    registry.begin((name, function) -> new Kept(name, function, true));
    int status = lua.call(0, 0, HANDLER, goesOn);
    List<Script> functions = registry.end();
    boolean failed = status != Lua.OK || lua.isEnded();
    String error = failed ? error(status, "ERR FUNCTION LOAD timeout") : "";
    clean();
    loading(false);
    if (failed) {
      functions.forEach(function -> function.routine().close());
      throw new CommandException("ERR Error registering functions: " + inUtf8(error));
    }
    return functions;
  }

  /** Gives code the global variables of a library, or the usual ones again. */
  private void loading(boolean is) {
    lua.pushKept(scope);
    lua.pushKept(is ? libraryGlobals : globals);
    lua.setField("__index");
    lua.pop();
  }

  private static String inUtf8(String bytes) {
    return new String(bytes.getBytes(ISO_8859_1), UTF_8);
  }

  /** A script or a function. */
  private final class Kept implements Interpreter.Routine {
    private final String name;
    private final int reference;
    private final boolean isFunction;

    Kept(String name, int reference, boolean isFunction) {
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
        lua.pushKept(handler);
        lua.pushKept(reference);
        pushArguments(request, keys);
        int status = lua.call(isFunction ? 2 : 0, 1, HANDLER, host::goesOn);
        mark = reply.length(); // The script may have published to its own client.
        if (status == Lua.OK && !lua.isEnded()) {
          results.write(reply, host.resp3());
        } else {
          ResultWriter.line(reply, '-', failure(status));
        }
      } catch (LuaError _) {
        reply.rewind(mark);
        ResultWriter.line(reply, '-', failure(Lua.OUT_OF_MEMORY));
      }
      redis.host(null);
      clean();
    }

    /** A function gets them as its arguments, a script as two global variables. */
    private void pushArguments(Arguments request, int keys) {
      if (isFunction) {
        pushList(request, 3, 3 + keys);
        pushList(request, 3 + keys, request.count());
        return;
      }
      lua.pushKept(globals);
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

  /** The error reply for the error at the top; {@code killed} if the watchdog ended the call. */
  private String error(int status, String killed) {
    if (lua.isEnded()) {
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
    } catch (LuaError _) {
      return outOfMemory(); // The error itself is too large.
    }
  }

  private String outOfMemory() {
    return "OOM scripts need more memory than 'script-max-memory' allows ("
        + memory.maxBytes()
        + " bytes) or than is free on the heap";
  }

  /** Empties the stack; and the garbage of one script must not take the room of the next. */
  private void clean() {
    lua.top(0);
    long garbage = lua.usedBytes() - collectedBytes;
    if (garbage > memory.maxBytes() / 16 || !memory.hasRoom(garbage)) {
      lua.pushKept(globals);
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
