package dev.trimaran.cache.core.commands.spec;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the requests of one slice of a large value, and measures the slice. Long arguments are not
 * copied, so the value must not change before {@link #end}.
 */
public final class RequestBuilder {

  /** The target size of a slice. A slice exceeds it by at most one element. */
  public static final int SLICE_BYTES = 64 << 10;

  /** The cost of an argument beyond its length. It limits the arguments in a slice. */
  private static final int ARGUMENT_BYTES = 16;

  /** A short view may point at a scratch buffer, such as the digits of a packed integer. */
  private static final int MAX_COPIED_BYTES = 64;

  private final View key;
  private final Consumer<List<View>> requests;
  private final List<View> arguments = new ArrayList<>();
  private long bytes;

  /**
   * Starts a slice.
   *
   * @param requests receives each request; the list is valid only during the call
   */
  public RequestBuilder(View key, Consumer<List<View>> requests) {
    this.key = key;
    this.requests = requests;
  }

  /** Starts a request with a command name, an optional subcommand, and the key. */
  public RequestBuilder begin(String... command) {
    for (String each : command) {
      word(each);
    }
    arguments.add(key);
    return this;
  }

  /** Adds an ASCII word. */
  public RequestBuilder word(String word) {
    return add(word.getBytes(US_ASCII));
  }

  public RequestBuilder number(long number) {
    return word(Long.toString(number));
  }

  public RequestBuilder add(byte[] argument) {
    return keep(new View().of(argument));
  }

  public RequestBuilder add(View argument) {
    return argument.length() <= MAX_COPIED_BYTES
        ? add(argument.copy())
        : keep(new View().of(argument.array(), argument.offset(), argument.length()));
  }

  private RequestBuilder keep(View argument) {
    arguments.add(argument);
    bytes += ARGUMENT_BYTES + argument.length();
    return this;
  }

  public void end() {
    requests.accept(arguments);
    arguments.clear();
    bytes += key.length();
  }

  /**
   * Counts an element that was examined but not written, so that every slice takes bounded time.
   */
  public void skip() {
    bytes += ARGUMENT_BYTES;
  }

  /** Returns whether another element may be added to the slice. */
  public boolean hasRoom() {
    return bytes < SLICE_BYTES;
  }
}
