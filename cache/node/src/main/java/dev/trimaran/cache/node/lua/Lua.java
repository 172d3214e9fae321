package dev.trimaran.cache.node.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.base.Checks;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps one state of the native Lua interpreter: its stack, its memory, and the Java functions that
 * scripts can call (<em>host functions</em>). Stack indexes follow the C API: 1 is the bottom and
 * -1 is the top. Lua strings are converted to Java strings with one character per byte. While a
 * script runs, a callback called the <em>watchdog</em> is polled and can abort the script.
 *
 * <p>Lua errors use {@code longjmp}, so Java code must not raise them. Instead, this class installs
 * the C function {@code lua_error} as a debug hook, and the interpreter calls it. A host function
 * that fails pushes its error and sets this hook to run when the function returns. To abort a
 * script, the hook is set to run on every instruction.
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

  /** The status of a successful {@link #call} or {@link #load}. Any other status is an error. */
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

  /**
   * The watchdog is polled after this many instructions, or after {@link #POLL_BYTES} bytes have
   * been allocated.
   */
  private static final int POLL_INSTRUCTIONS = 20_000;

  private static final long POLL_BYTES = 1 << 20;
  private static final int SCRATCH_BYTES = 16 << 10;

  /**
   * Padding that is added to every allocation that could be a Lua stack. Lua 5.1 writes up to 200
   * slots of 16 bytes past the end of its stack if a vararg function with many parameters is called
   * with few arguments (CVE-2014-5461).
   */
  private static final long STACK_MARGIN = 4096;

  private static final long SMALLEST_STACK = 45 * 16;

  private final Foreign.Callbacks callbacks = new Foreign.Callbacks();
  private final LuaMemory memory;
  private final NativeMemory buffer = NativeMemory.allocate(SCRATCH_BYTES + Long.BYTES);
  private final long scratch = buffer.address();
  private final long lengthOut = scratch + SCRATCH_BYTES;
  private final long raise = CApi.address("lua_error");
  private final long dispatch;
  private final long watch;
  private final long main;
  private final List<HostFunction> functions = new ArrayList<>();
  private final List<String> functionNames = new ArrayList<>();
  private final Map<String, Integer> names = new HashMap<>();

  /** The coroutine whose stack the methods operate on. */
  private long thread;

  private int running;
  private BooleanSupplier watchdog = () -> true;
  private boolean inLua;
  private boolean aborted;
  private @Nullable Throwable bug;
  private long usedBytes;
  private long unwatchedBytes;

  /** Bytes allocated since the allocator requested a collection, or -1 if none is pending. */
  private long overdueBytes = -1;

  private boolean exhausted;

  Lua(LuaMemory memory) {
    this.memory = memory;
    CApi.useCLocale();
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    dispatch = callbacks.add(lookup, this, "dispatch", "p>i");
    watch = callbacks.add(lookup, this, "watch", "pp>");
    long allocate = callbacks.add(lookup, this, "allocate", "pppp>p");
    main = CApi.pointer(CApi.NEW_STATE, allocate, 0L);
    Checks.that(main != 0, "cannot allocate memory for a Lua state");
    thread = main;
  }

  // Calls from C.

  /** Implements the allocator callback, {@code lua_Alloc}. */
  @SuppressWarnings("unused")
  private long allocate(long unused, long block, long oldSize, long newSize) {
    long size = withMargin(newSize);
    long more = size - withMargin(oldSize);
    if (more > 0 && inLua) {
      if (!memory.mayAllocate(size, more) || !mayRunAfter(more)) {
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
   * Requests a garbage collection, which cannot run inside the allocator. The instruction hook will
   * collect before the main coroutine's next instruction. Until then, a C function or another
   * coroutine may keep allocating. In that case, Lua's own collector is also told to run a full
   * cycle. These C API calls are safe in the allocator because they only set fields of the Lua
   * state.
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

  /** Collects garbage if necessary, and returns whether the additional bytes fit the limit. */
  private boolean makeRoom(long bytes) {
    if (overdueBytes < 0 && !memory.needsCollection(bytes)) {
      return true;
    }
    boolean wasInLua = inLua;
    inLua = false;
    overdueBytes = -1;
    CApi.integer(CApi.COLLECT, main, SET_STEP_SIZE, DEFAULT_STEP);
    boolean fits = memory.collectAndCheckRoom(bytes);
    inLua = wasInLua;
    return fits;
  }

  private static long withMargin(long size) {
    return size >= SMALLEST_STACK && size % 16 == 0 ? size + STACK_MARGIN : size;
  }

  /**
   * Counts allocated bytes, and polls the watchdog once there are enough of them. Counting
   * instructions alone would miss work done in C functions and coroutines. Returns whether the
   * script may continue.
   */
  private boolean mayRunAfter(long bytes) {
    unwatchedBytes += bytes;
    return unwatchedBytes < POLL_BYTES || mayRun();
  }

  private boolean mayRun() {
    unwatchedBytes = 0;
    try {
      aborted = aborted || !watchdog.getAsBoolean();
    } catch (RuntimeException | Error e) {
      failed(e);
    }
    return !aborted;
  }

  /** Implements the instruction hook, {@code lua_Hook}. */
  @SuppressWarnings("unused")
  private void watch(long caller, long unused) {
    try {
      if (!aborted && !makeRoom(0)) {
        exhausted = true;
        aborted = true;
      }
    } catch (RuntimeException | Error e) {
      failed(e);
    }
    mayRun();
    hook(caller);
  }

  /** Implements {@code lua_CFunction}. The closure's upvalue selects the host function to call. */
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
        CApi.integer(CApi.SET_HOOK, caller, raise, aborted ? ON_RETURN | ON_COUNT : ON_RETURN, 1);
        return 1;
      }
    } catch (RuntimeException | Error e) {
      failed(e);
      hook(caller);
      return 0;
    } finally {
      inLua = wasInLua;
      memory.releaseBuffers();
    }
  }

  /**
   * Aborts the script after a Java exception. The exception must not propagate into C code, so it
   * is saved, and {@link #call} throws it later.
   */
  private void failed(Throwable cause) {
    bug = bug == null ? cause : bug;
    aborted = true;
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

  /** Removes the hook that raised an error. Code that catches a Lua error must call this. */
  void restoreHook() {
    hook(thread);
  }

  private void hook(long of) {
    int instructions = aborted || overdueBytes >= 0 ? 1 : POLL_INSTRUCTIONS;
    CApi.integer(CApi.SET_HOOK, of, aborted ? raise : watch, ON_COUNT, instructions);
  }

  // Running code.

  /** Compiles source text, and pushes the function or the error. */
  int load(byte[] code, String name) {
    try (var text = NativeMemory.copyOf(code, 0, code.length);
        var source = NativeMemory.copyOf(name)) {
      begin(() -> true);
      int status =
          end(CApi.integer(CApi.LOAD, main, text.address(), code.length, source.address()));
      return makeRoom(0) ? status : OUT_OF_MEMORY;
    }
  }

  /**
   * Calls a Lua function. Push the function and then its arguments first. They are replaced on the
   * stack by the results or the error.
   *
   * @param handler the stack index of the error handler, or 0 for none
   * @param mayRun polled periodically; returning false aborts the call
   */
  int call(int arguments, int results, int handler, BooleanSupplier mayRun) {
    begin(mayRun);
    hook(main);
    return end(CApi.integer(CApi.PROTECTED_CALL, main, arguments, results, handler));
  }

  private void begin(BooleanSupplier mayRun) {
    watchdog = mayRun;
    aborted = false;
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

  /** Returns whether the watchdog or the memory limit aborted the last call. */
  boolean isAborted() {
    return aborted;
  }

  /** Returns whether the last call was aborted because it exceeded the memory limit. */
  boolean isExhausted() {
    return exhausted;
  }

  /** Accounts for work done by a host function, and throws if the script was aborted. */
  void addWork(long bytes) {
    if (!mayRunAfter(bytes)) {
      throw LuaError.of("the script was aborted");
    }
  }

  LuaMemory memory() {
    return memory;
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
    callbacks.close();
    buffer.close();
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

  /** Tries to make room for more stack values. A function starts with room for 20. */
  boolean reserve(int values) {
    return CApi.integer(CApi.CHECK_STACK, thread, values) != 0;
  }

  int type(int index) {
    return CApi.integer(CApi.TYPE, thread, index);
  }

  String typeName(int index) {
    return TYPES.get(type(index) + 1);
  }

  /** Returns whether the value is a string, or a number, which Lua converts to a string. */
  boolean isString(int index) {
    int type = type(index);
    return type == STRING || type == NUMBER;
  }

  /** Returns whether the value is a number, or a string that Lua can convert to a number. */
  boolean isNumber(int index) {
    return CApi.integer(CApi.IS_NUMBER, thread, index) != 0;
  }

  boolean bool(int index) {
    return CApi.integer(CApi.TO_BOOLEAN, thread, index) != 0;
  }

  double number(int index) {
    return CApi.number(CApi.TO_NUMBER, thread, index);
  }

  /**
   * Returns the address of a string's bytes and sets {@link #length}. The value must be a string.
   */
  long stringAt(int index) {
    return CApi.pointer(CApi.STRING_AT, thread, index, lengthOut);
  }

  long length() {
    return NativeMemory.readLong(lengthOut);
  }

  /** Returns a copy of a string. A number is converted to a string in place. */
  byte[] bytes(int index, int copies) {
    long address = CApi.pointer(CApi.TO_STRING, thread, index, lengthOut);
    byte[] bytes = new byte[checkArraySize(address == 0 ? 0 : length(), copies)];
    NativeMemory.read(address, bytes, 0, bytes.length);
    return bytes;
  }

  String text(int index) {
    return new String(bytes(index, LuaMemory.TEXT_COPIES), ISO_8859_1);
  }

  /** Checks that this many Java arrays of this size may be allocated, and returns the size. */
  int checkArraySize(long bytes, int copies) {
    if (bytes > SCRATCH_BYTES && !memory.mayHold(bytes, copies)) {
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

  /** Pushes the null pointer, which represents JSON's null. */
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
      NativeMemory.write(bytes, offset, length, scratch);
      CApi.run(CApi.PUSH_STRING, thread, scratch, (long) length);
      return;
    }
    try (var copy = NativeMemory.copyOf(bytes, offset, length)) {
      CApi.run(CApi.PUSH_STRING, thread, copy.address(), (long) length);
    }
  }

  /** Throws if the bytes would exceed the memory limit. The allocator skips this check for Java. */
  void checkRoom(long bytes) {
    if (!makeRoom(bytes)) {
      throw LuaError.of(NO_MEMORY);
    }
  }

  /** Pushes a constant string. It is cached, so this is faster than {@link #push(String)}. */
  void pushName(String name) {
    Integer reference = names.get(name);
    if (reference == null) {
      pushUnchecked(name);
      reference = ref();
      names.put(name, reference);
    }
    pushRef(reference);
  }

  /** Pushes a function of the native library. */
  void pushNative(String symbol) {
    CApi.run(CApi.PUSH_CLOSURE, thread, CApi.address(symbol), 0);
  }

  /** Adds a named function to the table on top of the stack. */
  void define(String name, HostFunction function) {
    pushName(name);
    push(functions.size());
    functions.add(function);
    functionNames.add(name);
    CApi.run(CApi.PUSH_CLOSURE, thread, dispatch, 1);
    set(-3);
  }

  // Table access. These methods never call metamethods.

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

  /** Pops a value and a key, and stores them in a table. The key must not be nil or NaN. */
  void set(int table) {
    CApi.run(CApi.RAW_SET, thread, table);
  }

  /** Pops a value and stores it in a table at the given position. */
  void setElement(int table, int position) {
    CApi.run(CApi.RAW_SET_AT, thread, table, position);
  }

  /** Pops a value and stores it in a field of the table that is then on top of the stack. */
  void setField(String name) {
    pushName(name);
    insert(-2);
    set(-3);
  }

  /** Pops a key (initially nil) and pushes the next key and value. Returns false at the end. */
  boolean next(int table) {
    return CApi.integer(CApi.NEXT, thread, table) != 0;
  }

  /** Pops a value into the registry and returns its reference. */
  int ref() {
    return CApi.integer(CApi.REFER, thread, REGISTRY);
  }

  void pushRef(int reference) {
    CApi.run(CApi.RAW_GET_AT, thread, REGISTRY, reference);
  }

  void release(int reference) {
    CApi.run(CApi.RELEASE, thread, REGISTRY, reference);
  }

  // Arguments of host functions.

  LuaError badArgument(int index, String reason) {
    return LuaError.of(
        "bad argument #" + index + " to '" + functionNames.get(running) + "' (" + reason + ")");
  }

  double numberArgument(int index) {
    if (!isNumber(index)) {
      throw badArgument(index, "number expected, got " + typeName(index));
    }
    return number(index);
  }

  /** Returns an integer argument, or {@code fallback} if the argument is nil or missing. */
  long integerArgument(int index, long fallback) {
    return type(index) <= NIL ? fallback : (long) numberArgument(index);
  }

  byte[] stringArgument(int index) {
    if (!isString(index)) {
      throw badArgument(index, "string expected, got " + typeName(index));
    }
    return bytes(index, 2);
  }
}
