package dev.trimaran.cache.node.lua;

import static dev.trimaran.cache.node.lua.Foreign.failed;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.Platform;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.function.Function;

/**
 * Bindings for Lua's C API (Lua 5.1 reference manual, section 3) and a few C library functions.
 * Pointers are represented as {@code long}. This class may be used only after {@link
 * NativeLibrary#load} has succeeded.
 *
 * <p>Each C function has a constant method handle. To call the function, pass its handle to the
 * overload of {@code run}, {@code integer}, {@code number} or {@code pointer} that matches its
 * signature. The JIT compiler inlines both that method and the handle, so a call costs a few
 * nanoseconds.
 */
final class CApi {

  private static final Function<String, Optional<Long>> LUA = NativeLibrary.symbols();

  // These functions never allocate Lua memory. They therefore never call back into Java, where the
  // allocator is implemented, and can be linked as faster "critical" calls.
  static final MethodHandle GET_TOP = criticalDowncall("lua_gettop", "p>i");
  static final MethodHandle SET_TOP = criticalDowncall("lua_settop", "pi>");
  static final MethodHandle PUSH_VALUE = criticalDowncall("lua_pushvalue", "pi>");
  static final MethodHandle INSERT = criticalDowncall("lua_insert", "pi>");
  static final MethodHandle TYPE = criticalDowncall("lua_type", "pi>i");
  static final MethodHandle IS_NUMBER = criticalDowncall("lua_isnumber", "pi>i");
  static final MethodHandle TO_BOOLEAN = criticalDowncall("lua_toboolean", "pi>i");
  static final MethodHandle TO_NUMBER = criticalDowncall("lua_tonumber", "pi>d");
  static final MethodHandle STRING_AT = criticalDowncall("lua_tolstring", "pip>p");
  static final MethodHandle PUSH_NIL = criticalDowncall("lua_pushnil", "p>");
  static final MethodHandle PUSH_BOOLEAN = criticalDowncall("lua_pushboolean", "pi>");
  static final MethodHandle PUSH_NUMBER = criticalDowncall("lua_pushnumber", "pd>");
  static final MethodHandle PUSH_POINTER = criticalDowncall("lua_pushlightuserdata", "pp>");
  static final MethodHandle RAW_GET = criticalDowncall("lua_rawget", "pi>");
  static final MethodHandle RAW_GET_AT = criticalDowncall("lua_rawgeti", "pii>");
  static final MethodHandle NEXT = criticalDowncall("lua_next", "pi>i");
  static final MethodHandle SET_HOOK = criticalDowncall("lua_sethook", "ppii>i");
  static final MethodHandle REALLOCATE = criticalDowncall("realloc", "pp>p");
  static final MethodHandle FREE = criticalDowncall("free", "p>");

  // These functions may allocate Lua memory, and may therefore call back into Java.
  static final MethodHandle NEW_STATE = downcall("lua_newstate", "pp>p");
  static final MethodHandle CLOSE = downcall("lua_close", "p>");
  static final MethodHandle CHECK_STACK = downcall("lua_checkstack", "pi>i");
  static final MethodHandle TO_STRING = downcall("lua_tolstring", "pip>p");
  static final MethodHandle PUSH_STRING = downcall("lua_pushlstring", "ppp>");
  static final MethodHandle PUSH_CLOSURE = downcall("lua_pushcclosure", "ppi>");
  static final MethodHandle CREATE_TABLE = downcall("lua_createtable", "pii>");
  static final MethodHandle RAW_SET = downcall("lua_rawset", "pi>");
  static final MethodHandle RAW_SET_AT = downcall("lua_rawseti", "pii>");
  static final MethodHandle WHERE = downcall("luaL_where", "pi>");
  static final MethodHandle REFER = downcall("luaL_ref", "pi>i");
  static final MethodHandle RELEASE = downcall("luaL_unref", "pii>");
  static final MethodHandle LOAD = downcall("luaL_loadbuffer", "pppp>i");
  static final MethodHandle PROTECTED_CALL = downcall("lua_pcall", "piii>i");
  static final MethodHandle COLLECT = downcall("lua_gc", "pii>i");

  /**
   * The bit mask for the six POSIX locale categories. Linux and macOS assign the bits differently,
   * but both use the lowest six. On macOS, a category outside the mask keeps the process's locale.
   */
  private static final int ALL_CATEGORIES = 0x3F;

  /** Linked on first use, because Windows lacks these functions. */
  private static final class Locales {
    static final MethodHandle CREATE = downcall("newlocale", "ipp>p");
    static final MethodHandle USE = downcall("uselocale", "p>p");
  }

  private CApi() {}

  static long address(String symbol) {
    return LUA.apply(symbol).or(() -> Foreign.Library.standard().find(symbol)).orElseThrow();
  }

  private static MethodHandle criticalDowncall(String name, String signature) {
    return Foreign.criticalDowncall(address(name), signature);
  }

  private static MethodHandle downcall(String name, String signature) {
    return Foreign.downcall(address(name), signature);
  }

  /**
   * Permanently switches this thread to the C locale. The JVM adopts the locale of its environment,
   * which would otherwise affect Lua's decimal point and string ordering. On Windows, it does not.
   */
  static void useCLocale() {
    if (Platform.isWindows()) {
      return;
    }
    try (var name = NativeMemory.copyOf("C")) {
      long locale = (long) Locales.CREATE.invokeExact(ALL_CATEGORIES, name.address(), 0L);
      Checks.that(locale != 0, "the C locale must be available");
      long _ = (long) Locales.USE.invokeExact(locale);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first) {
    try {
      function.invokeExact(first);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first, int second) {
    try {
      function.invokeExact(first, second);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first, double second) {
    try {
      function.invokeExact(first, second);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first, long second) {
    try {
      function.invokeExact(first, second);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first, int second, int third) {
    try {
      function.invokeExact(first, second, third);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first, long second, int third) {
    try {
      function.invokeExact(first, second, third);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static void run(MethodHandle function, long first, long second, long third) {
    try {
      function.invokeExact(first, second, third);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static int integer(MethodHandle function, long first) {
    try {
      return (int) function.invokeExact(first);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static int integer(MethodHandle function, long first, int second) {
    try {
      return (int) function.invokeExact(first, second);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static int integer(MethodHandle function, long first, int second, int third) {
    try {
      return (int) function.invokeExact(first, second, third);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static int integer(MethodHandle function, long first, long second, int third, int fourth) {
    try {
      return (int) function.invokeExact(first, second, third, fourth);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static int integer(MethodHandle function, long first, int second, int third, int fourth) {
    try {
      return (int) function.invokeExact(first, second, third, fourth);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static int integer(MethodHandle function, long first, long second, long third, long fourth) {
    try {
      return (int) function.invokeExact(first, second, third, fourth);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static double number(MethodHandle function, long first, int second) {
    try {
      return (double) function.invokeExact(first, second);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static long pointer(MethodHandle function, long first, long second) {
    try {
      return (long) function.invokeExact(first, second);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  static long pointer(MethodHandle function, long first, int second, long third) {
    try {
      return (long) function.invokeExact(first, second, third);
    } catch (Throwable e) {
      throw failed(e);
    }
  }
}
