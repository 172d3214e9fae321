package dev.trimaran.cache.node.lua;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.Checks;
import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One Lua state: its stack, its memory, and the calls from Lua to Java. Indexes are those of the C
 * API: from 1 at the bottom, from -1 at the top. Texts have one byte in each character.
 *
 * <p>Only C may raise an error, and there is no C of ours. But {@code lua_error} has the signature
 * of a hook. So a function in Java fails by pushing its error and making {@code lua_error} the hook
 * of its return; a script is ended by making it the hook of every instruction.
 */
final class Lua implements AutoCloseable {

  static final int NONE = -1;
  static final int NIL = 0;
  static final int BOOLEAN = 1;
  static final int POINTER = 2;
  static final int NUMBER = 3;
  static final int STRING = 4;
  static final int TABLE = 5;
  static final int FUNCTION = 6;

  /** The results of {@link #call} and {@link #load}, beside those of other errors. */
  static final int OK = 0;

  static final int OUT_OF_MEMORY = 4;

  static final String NO_MEMORY = "not enough memory";

  private static final List<String> TYPES =
      List.of(
          "no value,nil,boolean,userdata,number,string,table,function,userdata,thread".split(","));
  private static final int REGISTRY = -10_000;
  private static final int FIRST_UPVALUE = -10_003;
  private static final int ON_RETURN = 1 << 1;
  private static final int ON_COUNT = 1 << 3;

  // Options of lua_gc.
  private static final int START_COLLECTION = 1;
  private static final int FULL_COLLECTION = 2;
  private static final int SET_STEP_SIZE = 7;
  private static final int DEFAULT_STEP = 200;
  private static final int WHOLE_CYCLE = 0;

  /** Between two looks at the watchdog lie so many instructions, or so many allocated bytes. */
  private static final int INSTRUCTIONS = 20_000;

  private static final long ALLOCATED_BYTES = 1 << 20;
  private static final int SCRATCH_BYTES = 16 << 10;

  /**
   * Lua 5.1 writes up to 200 slots of 16 bytes beyond its stack when a function with many
   * parameters and {@code ...} gets few arguments (CVE-2014-5461). So each block that could be a
   * stack has that much room behind it.
   */
  private static final long STACK_MARGIN = 4096;

  private static final long SMALLEST_STACK = 45 * 16;

  private final Arena arena = Arena.ofConfined();
  private final LuaMemory memory;
  private final long scratch = arena.allocate(SCRATCH_BYTES).address();
  private final long lengthOut = arena.allocate(JAVA_LONG).address();
  private final long raise = CApi.address("lua_error");
  private final long dispatch;
  private final long watch;
  private final long main;
  private final List<HostFunction> functions = new ArrayList<>();
  private final List<String> functionNames = new ArrayList<>();
  private final Map<String, Integer> names = new HashMap<>();

  /** The coroutine whose stack the methods work on. */
  private long thread;

  private int running;
  private BooleanSupplier watchdog = () -> true;
  private boolean inLua;
  private boolean ended;
  private @Nullable Throwable bug;
  private long usedBytes;
  private long unwatchedBytes;

  /**
   * Bytes allocated since the allocator asked the hook for a collection; -1 if it has not asked.
   */
  private long overdueBytes = -1;

  private boolean exhausted;

  Lua(LuaMemory memory) {
    this.memory = memory;
    CApi.usePlainLocale(arena);
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    dispatch = CApi.callback(lookup, this, "dispatch", "p>i", arena);
    watch = CApi.callback(lookup, this, "watch", "pp>", arena);
    long allocate = CApi.callback(lookup, this, "allocate", "pppp>p", arena);
    main = CApi.pointer(CApi.NEW_STATE, allocate, 0L);
    Checks.that(main != 0, "the process has memory for a Lua state");
    thread = main;
  }

  // Calls from C.

  /** {@code lua_Alloc}. */
  @SuppressWarnings("unused")
  private long allocate(long unused, long block, long oldSize, long newSize) {
    long size = withMargin(newSize);
    long more = size - withMargin(oldSize);
    if (more > 0 && inLua) {
      if (!memory.mayAllocate(size, more) || !goesOnAfter(more)) {
        return 0;
      }
      if (memory.needsCollection(more)) {
        requestCollection(more);
      }
    }
    long moved = 0;
    if (size == 0) {
      CApi.run(CApi.FREE, block);
    } else {
      moved = CApi.pointer(CApi.REALLOCATE, block, size);
    }
    if (size == 0 || moved != 0) {
      usedBytes += more;
      memory.add(more);
    }
    return moved;
  }

  /**
   * Makes the hook run before the next instruction of the main coroutine. A function in C or
   * another coroutine may allocate much more before then, so each further step of growth makes
   * Lua's own collector finish a whole cycle. These calls only set fields of the Lua state.
   */
  private void requestCollection(long more) {
    if (overdueBytes < 0) {
      overdueBytes = 0;
      hook(main);
    } else if ((overdueBytes += more) > memory.stepBytes()) {
      overdueBytes = 0;
      CApi.integer(CApi.COLLECT, main, SET_STEP_SIZE, WHOLE_CYCLE);
      CApi.integer(CApi.COLLECT, main, START_COLLECTION, 0);
    }
  }

  /**
   * Collects garbage if that is due; returns whether the limit has room for the additional bytes.
   */
  private boolean makeRoom(long bytes) {
    if (overdueBytes < 0 && !memory.needsCollection(bytes)) {
      return true;
    }
    boolean wasInLua = inLua;
    inLua = false;
    overdueBytes = -1;
    CApi.integer(CApi.COLLECT, main, SET_STEP_SIZE, DEFAULT_STEP);
    boolean fits = memory.fits(bytes);
    inLua = wasInLua;
    return fits;
  }

  private static long withMargin(long size) {
    return size >= SMALLEST_STACK && size % 16 == 0 ? size + STACK_MARGIN : size;
  }

  /** Few instructions can do much work, and so can coroutines, which count their own. */
  private boolean goesOnAfter(long bytes) {
    unwatchedBytes += bytes;
    return unwatchedBytes < ALLOCATED_BYTES || goesOn();
  }

  private boolean goesOn() {
    unwatchedBytes = 0;
    try {
      ended = ended || !watchdog.getAsBoolean();
    } catch (RuntimeException | Error e) {
      failed(e);
    }
    return !ended;
  }

  /** {@code lua_Hook}. */
  @SuppressWarnings("unused")
  private void watch(long caller, long unused) {
    try {
      if (!ended && !makeRoom(0)) {
        exhausted = true;
        ended = true;
      }
    } catch (RuntimeException | Error e) {
      failed(e);
    }
    goesOn();
    hook(caller);
  }

  /** {@code lua_CFunction}; its upvalue is the number of the function. */
  @SuppressWarnings("unused")
  private int dispatch(long caller) {
    boolean wasInLua = inLua;
    thread = caller;
    inLua = false;
    try {
      running = (int) number(FIRST_UPVALUE);
      try {
        return functions.get(running).call(this);
      } catch (LuaError error) {
        pushError(error);
        CApi.integer(CApi.SET_HOOK, caller, raise, ended ? ON_RETURN | ON_COUNT : ON_RETURN, 1);
        return 1;
      }
    } catch (RuntimeException | Error e) {
      failed(e);
      hook(caller);
      return 0;
    } finally {
      inLua = wasInLua;
    }
  }

  /** An exception must not reach C: it ends the script, and {@link #call} throws it. */
  private void failed(Throwable cause) {
    bug = bug == null ? cause : bug;
    ended = true;
  }

  private void pushError(LuaError error) {
    top(0);
    if (error.form() == LuaError.Form.TEXT) {
      CApi.run(CApi.WHERE, thread, 1);
      pushUnchecked(text(-1) + error.text());
    } else {
      CApi.run(CApi.CREATE_TABLE, thread, 0, 1);
      pushUnchecked("err");
      pushUnchecked(error.text());
      set(-3);
    }
  }

  /** Sets the usual hook again; whatever catches an error must call this. */
  void caught() {
    hook(thread);
  }

  private void hook(long of) {
    int instructions = ended || overdueBytes >= 0 ? 1 : INSTRUCTIONS;
    CApi.integer(CApi.SET_HOOK, of, ended ? raise : watch, ON_COUNT, instructions);
  }

  // Running code.

  /** Compiles source text, and pushes the function or the error. */
  int load(byte[] code, String name) {
    try (Arena temporary = Arena.ofConfined()) {
      long text = temporary.allocate(code.length + 1L).address();
      CApi.write(code, 0, code.length, text);
      begin(() -> true);
      long source = temporary.allocateFrom(name).address();
      int status = end(CApi.integer(CApi.LOAD, main, text, code.length, source));
      return makeRoom(0) ? status : OUT_OF_MEMORY;
    }
  }

  /**
   * Calls the function below its arguments, and leaves its results or its error.
   *
   * @param handler the index of the function that gets an error first; 0 for none
   * @param goesOn asked from time to time; false ends the call
   */
  int call(int arguments, int results, int handler, BooleanSupplier goesOn) {
    begin(goesOn);
    hook(main);
    return end(CApi.integer(CApi.PROTECTED_CALL, main, arguments, results, handler));
  }

  private void begin(BooleanSupplier goesOn) {
    watchdog = goesOn;
    ended = false;
    exhausted = false;
    inLua = true;
  }

  private int end(int status) {
    inLua = false;
    thread = main;
    if (bug != null) {
      throw new IllegalStateException("a host function called by a script failed", bug);
    }
    return status;
  }

  /** Whether the watchdog or the memory limit has ended the last call. */
  boolean isEnded() {
    return ended;
  }

  /** Whether the last call was ended because it held more memory than the limit allows. */
  boolean isExhausted() {
    return exhausted;
  }

  /** Counts work of a function in Java; fails once the watchdog has ended the script. */
  void worked(long bytes) {
    if (!goesOnAfter(bytes)) {
      throw LuaError.of("the script was aborted");
    }
  }

  long usedBytes() {
    return usedBytes;
  }

  void collect() {
    CApi.integer(CApi.COLLECT, main, FULL_COLLECTION, 0);
    memory.collected();
  }

  @Override
  public void close() {
    CApi.run(CApi.CLOSE, main);
    arena.close();
  }

  // The stack.

  int top() {
    return CApi.integer(CApi.GET_TOP, thread);
  }

  void top(int index) {
    CApi.run(CApi.SET_TOP, thread, index);
  }

  void pop() {
    top(-2);
  }

  /** Moves the top value to an index. */
  void insert(int index) {
    CApi.run(CApi.INSERT, thread, index);
  }

  /** Whether the stack has room for so many more values; a function begins with room for 20. */
  boolean reserve(int values) {
    return CApi.integer(CApi.CHECK_STACK, thread, values) != 0;
  }

  int type(int index) {
    return CApi.integer(CApi.TYPE, thread, index);
  }

  String typeName(int index) {
    return TYPES.get(type(index) + 1);
  }

  /** Whether it is a string, or a number, which Lua takes for one. */
  boolean isString(int index) {
    int type = type(index);
    return type == STRING || type == NUMBER;
  }

  /** Whether it is a number, or a string that Lua takes for one. */
  boolean isNumber(int index) {
    return CApi.integer(CApi.IS_NUMBER, thread, index) != 0;
  }

  boolean bool(int index) {
    return CApi.integer(CApi.TO_BOOLEAN, thread, index) != 0;
  }

  double number(int index) {
    return CApi.number(CApi.TO_NUMBER, thread, index);
  }

  /** The address of a string's bytes, which sets {@link #length}; the value must be a string. */
  long stringAt(int index) {
    return CApi.pointer(CApi.STRING_AT, thread, index, lengthOut);
  }

  long length() {
    return CApi.MEMORY.get(JAVA_LONG, lengthOut);
  }

  /** A copy of a string; a number becomes a string in its place. */
  byte[] bytes(int index) {
    long address = CApi.pointer(CApi.TO_STRING, thread, index, lengthOut);
    byte[] bytes = new byte[mayHold(address == 0 ? 0 : length())];
    CApi.read(address, bytes, 0, bytes.length);
    return bytes;
  }

  String text(int index) {
    return new String(bytes(index), ISO_8859_1);
  }

  /** Returns the size of an array that Java is about to make, or fails where it is too large. */
  int mayHold(long bytes) {
    if (bytes > SCRATCH_BYTES && !memory.mayHold(bytes)) {
      throw LuaError.of(NO_MEMORY);
    }
    return (int) bytes;
  }

  void pushValue(int index) {
    CApi.run(CApi.PUSH_VALUE, thread, index);
  }

  void pushNil() {
    CApi.run(CApi.PUSH_NIL, thread);
  }

  /** The null pointer, which stands for JSON's null. */
  void pushNull() {
    CApi.run(CApi.PUSH_POINTER, thread, 0L);
  }

  void push(boolean value) {
    CApi.run(CApi.PUSH_BOOLEAN, thread, value ? 1 : 0);
  }

  void push(double value) {
    CApi.run(CApi.PUSH_NUMBER, thread, value);
  }

  void push(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    push(bytes, 0, bytes.length);
  }

  void push(byte[] bytes, int offset, int length) {
    checkRoom(length);
    pushUnchecked(bytes, offset, length);
  }

  private void pushUnchecked(String text) {
    pushUnchecked(text.getBytes(ISO_8859_1), 0, text.length());
  }

  private void pushUnchecked(byte[] bytes, int offset, int length) {
    if (length <= SCRATCH_BYTES) {
      CApi.write(bytes, offset, length, scratch);
      CApi.run(CApi.PUSH_STRING, thread, scratch, (long) length);
      return;
    }
    try (Arena temporary = Arena.ofConfined()) {
      long copy = temporary.allocate(length).address();
      CApi.write(bytes, offset, length, copy);
      CApi.run(CApi.PUSH_STRING, thread, copy, (long) length);
    }
  }

  /** The allocator refuses nothing to Java, so Java keeps to the limit itself. */
  void checkRoom(long bytes) {
    if (!makeRoom(bytes)) {
      throw LuaError.of(NO_MEMORY);
    }
  }

  /** Pushes one of a few constant names, faster than {@link #push(String)}. */
  void pushName(String name) {
    Integer reference = names.get(name);
    if (reference == null) {
      pushUnchecked(name);
      reference = keep();
      names.put(name, reference);
    }
    pushKept(reference);
  }

  /** Pushes a function of the native library. */
  void pushNative(String symbol) {
    CApi.run(CApi.PUSH_CLOSURE, thread, CApi.address(symbol), 0);
  }

  /** Adds a function to the table at the top, under its name. */
  void define(String name, HostFunction function) {
    pushName(name);
    push(functions.size());
    functions.add(function);
    functionNames.add(name);
    CApi.run(CApi.PUSH_CLOSURE, thread, dispatch, 1);
    set(-3);
  }

  // Tables; no metamethod is called.

  void newTable(int elements, int fields) {
    checkRoom(16L * elements + 40L * fields);
    CApi.run(CApi.CREATE_TABLE, thread, elements, fields);
  }

  /** Pushes a field of the table at a positive index, and returns its type. */
  int field(int table, String name) {
    pushName(name);
    CApi.run(CApi.RAW_GET, thread, table);
    return type(-1);
  }

  /** Pushes an element, and returns its type. */
  int element(int table, int position) {
    CApi.run(CApi.RAW_GET_AT, thread, table, position);
    return type(-1);
  }

  /** Pops a value and its key into a table; the key must be neither nil nor NaN. */
  void set(int table) {
    CApi.run(CApi.RAW_SET, thread, table);
  }

  /** Pops a value into an element. */
  void setElement(int table, int position) {
    CApi.run(CApi.RAW_SET_AT, thread, table, position);
  }

  /** Pops a value into a field of the table below it. */
  void setField(String name) {
    pushName(name);
    insert(-2);
    set(-3);
  }

  /** Pops a key, nil at first, and pushes the next key and its value; false at the end. */
  boolean next(int table) {
    return CApi.integer(CApi.NEXT, thread, table) != 0;
  }

  /** Pops a value, and keeps it under the number that this returns. */
  int keep() {
    return CApi.integer(CApi.REFER, thread, REGISTRY);
  }

  void pushKept(int reference) {
    CApi.run(CApi.RAW_GET_AT, thread, REGISTRY, reference);
  }

  void release(int reference) {
    CApi.run(CApi.RELEASE, thread, REGISTRY, reference);
  }

  // The arguments of a function in Java.

  LuaError badArgument(int index, String why) {
    return LuaError.of(
        "bad argument #" + index + " to '" + functionNames.get(running) + "' (" + why + ")");
  }

  double numberArgument(int index) {
    if (!isNumber(index)) {
      throw badArgument(index, "number expected, got " + typeName(index));
    }
    return number(index);
  }

  /** A whole number, or {@code otherwise} where the argument is nil or missing. */
  long integerArgument(int index, long otherwise) {
    return type(index) <= NIL ? otherwise : (long) numberArgument(index);
  }

  byte[] stringArgument(int index) {
    if (!isString(index)) {
      throw badArgument(index, "string expected, got " + typeName(index));
    }
    return bytes(index);
  }
}
