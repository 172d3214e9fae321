package dev.trimaran.cache.node.lua;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.commands.script.Interpreter;
import dev.trimaran.cache.core.commands.script.Script;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Lua interpreter of one cache. {@code EVAL} scripts run in one {@link Sandbox} and functions
 * ({@code FCALL}) in another, so they cannot see each other's values. The native library is loaded
 * only when the first script or function is compiled.
 */
public final class LuaInterpreter implements Interpreter, AutoCloseable {

  private final LuaMemory memory;
  private final Randomness randomness;
  private @Nullable Sandbox scripts;
  private @Nullable Sandbox functions;

  /**
   * Creates an interpreter. The calling thread needs a large stack, because Lua nests up to 200 C
   * calls of up to 8 KiB each.
   *
   * @param hasHeap tests whether the heap has room for an array of the given size in bytes
   */
  public LuaInterpreter(Randomness randomness, LongPredicate hasHeap) {
    this.randomness = randomness;
    memory = new LuaMemory(hasHeap, this::collect);
  }

  @Override
  public Routine compile(String name, byte[] body) {
    if (scripts == null) {
      scripts = open();
    }
    return scripts.compile(name, body);
  }

  @Override
  public List<Script> load(byte[] code, BooleanSupplier mayContinue) {
    if (functions == null) {
      functions = open();
    }
    return functions.load(code, mayContinue);
  }

  private Sandbox open() {
    NativeLibrary.load();
    long limit = memory.maxBytes();
    memory.maxBytes(Long.MAX_VALUE); // The other sandbox may have used up the limit.
    Sandbox opened = new Sandbox(memory, randomness.nextLong());
    memory.maxBytes(limit);
    return opened;
  }

  @Override
  public long scriptBytes() {
    return scripts == null ? 0 : scripts.usedBytes();
  }

  @Override
  public long functionBytes() {
    return functions == null ? 0 : functions.usedBytes();
  }

  @Override
  public void maxBytes(long bytes) {
    memory.maxBytes(bytes);
  }

  @Override
  public void withoutLimits(Runnable loading) {
    memory.withoutLimits(loading);
  }

  @Override
  public void collect() {
    sandboxes().forEach(Sandbox::collect);
  }

  private Stream<Sandbox> sandboxes() {
    return Stream.of(scripts, functions).filter(Objects::nonNull);
  }

  /** Frees all memory. No script may be running, and none may be run afterward. */
  @Override
  public void close() {
    sandboxes().forEach(Sandbox::close);
    scripts = null;
    functions = null;
  }
}
