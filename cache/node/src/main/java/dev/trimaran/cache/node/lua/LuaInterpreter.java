package dev.trimaran.cache.node.lua;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.script.Interpreter;
import dev.trimaran.cache.core.script.Script;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The interpreter of one cache. Scripts and functions have a {@link Sandbox} each, so neither sees
 * the other's values. A cache that gets no script never loads the native library.
 */
public final class LuaInterpreter implements Interpreter, AutoCloseable {

  private final LuaMemory memory;
  private final Randomness randomness;
  private @Nullable Sandbox scripts;
  private @Nullable Sandbox functions;

  /**
   * Its thread needs a large stack: Lua nests up to 200 calls of C, and each may take 8 KiB.
   *
   * @param hasHeap whether the heap has room for an array of so many bytes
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
  public List<Script> load(byte[] code, BooleanSupplier goesOn) {
    if (functions == null) {
      functions = open();
    }
    return functions.load(code, goesOn);
  }

  private Sandbox open() {
    NativeLibrary.load();
    long limit = memory.maxBytes();
    memory.maxBytes(Long.MAX_VALUE); // The other sandbox may have taken all.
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
  public void collect() {
    sandboxes().forEach(Sandbox::collect);
  }

  private Stream<Sandbox> sandboxes() {
    return Stream.of(scripts, functions).filter(Objects::nonNull);
  }

  /** Frees all memory; no script is running, and none runs again. */
  @Override
  public void close() {
    sandboxes().forEach(Sandbox::close);
    scripts = null;
    functions = null;
  }
}
