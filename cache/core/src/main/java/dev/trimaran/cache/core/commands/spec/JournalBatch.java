package dev.trimaran.cache.core.commands.spec;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.Arguments;
import java.util.ArrayList;
import java.util.List;

/** Journals any number of elements of one key as requests of a limited size. */
public final class JournalBatch {

  /** The approximate size of an argument in a change record beyond its length. */
  public static final int ARGUMENT_BYTES = 4;

  private static final int MAX_ARGUMENTS = 1024;
  private static final int MAX_BYTES = 64 << 10;
  private static final int MAX_LONG_KEY_ARGUMENTS = 1 << 19;

  private final Call call;

  /** The command, the key, and the elements that have not been journaled yet. */
  private final List<byte[]> request;

  private long elementBytes;

  public JournalBatch(Call call, String command, int key) {
    this.call = call;
    request = new ArrayList<>(List.of(command.getBytes(US_ASCII), call.arguments().copy(key)));
  }

  /** Reserves the memory for journaling elements. Call this before the first change. */
  public static void reserve(Call call, List<byte[]> elements) {
    long bytes = 0;
    int longest = 0;
    for (byte[] element : elements) {
      bytes += ARGUMENT_BYTES + element.length;
      longest = Math.max(longest, element.length);
    }
    call.memory().reserve(longest);
    call.memory().reserveJournal(bytes);
  }

  /** Adds the arguments of one element. */
  public void add(byte[]... arguments) {
    for (byte[] argument : arguments) {
      request.add(argument);
      elementBytes += ARGUMENT_BYTES + argument.length;
    }
    boolean isFull = request.size() - 2 >= MAX_ARGUMENTS || elementBytes >= MAX_BYTES;
    // Each request repeats the key, so a long key needs larger requests.
    if (isFull
        && (elementBytes >= 8L * request.get(1).length
            || request.size() >= MAX_LONG_KEY_ARGUMENTS)) {
      flush();
    }
  }

  public void flush() {
    if (request.size() > 2) {
      call.journal(Arguments.of(request.toArray(byte[][]::new)));
      request.subList(2, request.size()).clear();
      elementBytes = 0;
    }
  }
}
