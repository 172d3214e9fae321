package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.script.Script;
import dev.trimaran.cache.core.commands.script.ScriptFlag;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code redis.register_function}, which a Lua library calls during {@code FUNCTION
 * LOAD}. This class collects the functions that the library registers.
 */
final class FunctionRegistry {

  /**
   * Creates a callable {@link Interpreter.Routine} for a Lua function, given the function's
   * reference in the Lua registry.
   */
  interface RoutineFactory {
    Interpreter.Routine create(String name, int reference);
  }

  private static final int NAME_INDEX = 1;
  private static final int CALLBACK_INDEX = 2;

  private final Map<String, Script> functions = new LinkedHashMap<>();
  private @Nullable RoutineFactory routines;
  private long heapBytes;

  void begin(RoutineFactory factory) {
    routines = factory;
    heapBytes = 0;
  }

  List<Script> end() {
    List<Script> all = List.copyOf(functions.values());
    functions.clear();
    routines = null;
    return all;
  }

  int register(Lua lua) {
    RoutineFactory factory = routines;
    if (factory == null) {
      throw rejected("redis.register_function can only be called on FUNCTION LOAD command");
    }
    Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
    String description = null;
    switch (lua.top()) {
      case 1 -> description = readNamed(lua, flags);
      case 2 -> {
        if (!lua.isString(NAME_INDEX)) {
          throw rejected("first argument to redis.register_function must be a string");
        }
        if (lua.type(CALLBACK_INDEX) != Lua.FUNCTION) {
          throw rejected("second argument to redis.register_function must be a function");
        }
      }
      default -> throw rejected("wrong number of arguments to redis.register_function");
    }
    String name = lua.text(NAME_INDEX);
    if (!Script.isValidName(name)) {
      throw rejected(
          "Library names can only contain letters, numbers, or underscores(_) and must be at least"
              + " one character long");
    }
    if (functions.containsKey(name)) {
      throw rejected("Function already exists in the library");
    }
    heapBytes += Script.bytes(name, description);
    lua.checkArraySize(heapBytes, 1);
    lua.pushValue(CALLBACK_INDEX);
    functions.put(
        name,
        new Script(
            name, Script.Kind.FUNCTION, flags, description, factory.create(name, lua.ref())));
    return 0;
  }

  /**
   * Parses the table form of the call, {@code redis.register_function{function_name=...,
   * callback=...}}. Leaves the function's name and callback at Lua stack indexes 1 and 2, and
   * returns its description.
   */
  private static @Nullable String readNamed(Lua lua, Set<ScriptFlag> flags) {
    if (lua.type(1) != Lua.TABLE) {
      throw rejected(
          "calling redis.register_function with a single argument is only applicable to Lua table"
              + " (representing named arguments).");
    }
    String description = null;
    for (lua.pushNil(); lua.next(1); lua.pop()) {
      switch (lua.type(-2) == Lua.STRING ? lua.text(-2) : "") {
        case "function_name" -> expect(lua.isString(-1), "function_name", "a string");
        case "callback" -> expect(lua.type(-1) == Lua.FUNCTION, "callback", "a function");
        case "description" -> {
          expect(lua.isString(-1), "description", "a string");
          description = new String(lua.bytes(-1, LuaMemory.TEXT_COPIES), UTF_8);
        }
        case "flags" -> readFlags(lua, flags);
        default -> throw rejected("unknown argument given to redis.register_function");
      }
    }
    if (lua.field(1, "function_name") == Lua.NIL) {
      throw rejected("redis.register_function must get a function name argument");
    }
    if (lua.field(1, "callback") == Lua.NIL) {
      throw rejected("redis.register_function must get a callback argument");
    }
    lua.insert(1);
    lua.insert(1);
    return description;
  }

  private static void readFlags(Lua lua, Set<ScriptFlag> flags) {
    if (lua.type(-1) != Lua.TABLE) {
      throw rejected(
          "flags argument to redis.register_function must be a table representing function flags");
    }
    for (int i = 1; lua.element(-1, i) != Lua.NIL; i++) {
      ScriptFlag flag = ScriptFlag.fromText(lua.text(-1).toLowerCase(Locale.ROOT));
      if (flag == null) {
        throw rejected("unknown flag given");
      }
      flags.add(flag);
      lua.pop();
    }
    lua.pop();
  }

  private static void expect(boolean condition, String argument, String expectedType) {
    if (!condition) {
      throw rejected(
          argument + " argument given to redis.register_function must be " + expectedType);
    }
  }

  private static LuaError rejected(String reason) {
    return LuaError.reply("ERR " + reason);
  }
}
