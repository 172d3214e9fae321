package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.Arrays;

/**
 * Builds the requests that record the changes made by stream commands. These requests are
 * <i>journaled</i>, that is, written to the append-only log and to replicas, in place of the
 * client's request. They are built in a reusable buffer and have the following forms, in which
 * {@code trim} stands for a {@code MAXLEN} or {@code MINID} option without the {@code ~} modifier,
 * and every ID is explicit:
 *
 * <pre>
 *   XADD key [trim] id name value ...
 *   XTRIM key trim
 *   XGROUP CREATE key group id ENTRIESREAD n MKSTREAM
 *   XGROUP SETID key group id ENTRIESREAD n
 *   XGROUP CREATECONSUMER key group consumer
 *   XCLAIM key group consumer 0 id ... DELIVEREDAT ms RETRYCOUNT n FORCE JUSTID
 *   XACK key group id ...
 *   XDEL key id ...
 * </pre>
 *
 * <p>Other stream writes are journaled as the client sent them.
 */
final class StreamJournal {

  private static final int MAX_RETAINED_BYTES = 16 << 10;

  private Arguments request = new Arguments();
  private byte[] array = new byte[0];
  private int length;

  /** Starts a request. */
  StreamJournal begin(String command) {
    length = 0;
    request.begin(array);
    return word(command);
  }

  /** Adds an ASCII word. */
  StreamJournal word(String word) {
    reserve(word.length());
    for (int i = 0; i < word.length(); i++) {
      array[length + i] = (byte) word.charAt(i);
    }
    return added(word.length());
  }

  StreamJournal number(long number) {
    reserve(Numbers.MAX_DIGITS);
    return added(Numbers.write(number, array, length));
  }

  StreamJournal id(StreamId id) {
    byte[] text = id.text();
    return bytes(text, 0, text.length);
  }

  StreamJournal name(Name name) {
    return bytes(name.bytes(), 0, name.bytes().length);
  }

  StreamJournal argument(Call call, int index) {
    Arguments args = call.arguments();
    return bytes(args.array(), args.offset(index), args.length(index));
  }

  /** Adds all arguments of a call, starting at {@code first}. */
  StreamJournal arguments(Call call, int first) {
    reserve((int) StreamEntries.bytesOf(call.arguments(), first));
    for (int i = first; i < call.count(); i++) {
      argument(call, i);
    }
    return this;
  }

  /**
   * Adds a {@code MAXLEN} or {@code MINID} option that reproduces the trimming that was just
   * applied to {@code entries}. The option always specifies an exact threshold, even if the client
   * requested approximate trimming.
   */
  StreamJournal trim(Trim trim, StreamEntries entries, long removed) {
    StreamId minId = trim.minId();
    if (minId != null && !trim.approximate()) {
      return word("MINID").id(minId);
    }
    if (removed > 0) {
      return word("MAXLEN").number(entries.length());
    }
    // No live entry was removed, only a chunk whose entries were already deleted.
    return word("MINID").id(entries.length() == 0 ? StreamId.MAX : entries.firstId());
  }

  /** Starts an {@code XGROUP} request that sets a group's position. */
  StreamJournal position(String subcommand, Call call, int key, ConsumerGroup group) {
    begin("XGROUP").word(subcommand).argument(call, key).name(group.name()).id(group.lastId());
    return word("ENTRIESREAD").number(group.entriesRead());
  }

  /** Journals the request that has been built, in place of the client's request. */
  void end(Call call) {
    call.journal(request);
    discard();
  }

  /** Frees the buffer if it is large. */
  void discard() {
    if (array.length > MAX_RETAINED_BYTES) {
      array = new byte[0];
      request = new Arguments();
    }
  }

  StreamJournal bytes(byte[] bytes, int offset, int size) {
    reserve(size);
    System.arraycopy(bytes, offset, array, length, size);
    return added(size);
  }

  private StreamJournal added(int size) {
    request.add(length, size);
    length += size;
    return this;
  }

  private void reserve(int extraBytes) {
    if (array.length - length < extraBytes) {
      array = Arrays.copyOf(array, Math.max(length + extraBytes, 2 * array.length));
      request.rebase(array, 0);
    }
  }
}
