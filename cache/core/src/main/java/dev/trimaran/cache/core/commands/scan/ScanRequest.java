package dev.trimaran.cache.core.commands.scan;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.View;
import org.jspecify.annotations.Nullable;

/** Parses the options of a command such as {@code HSCAN} and writes its reply. */
public final class ScanRequest {

  private static final CommandException INVALID_CURSOR = new CommandException("ERR invalid cursor");
  private static final Word MATCH = Word.of("MATCH");
  private static final Word COUNT = Word.of("COUNT");
  private static final Word TYPE = Word.of("TYPE");
  private static final Word NOVALUES = Word.of("NOVALUES");
  private static final long DEFAULT_COUNT = 10;

  private final Call call;
  private final Reply reply;
  private final int mark;
  private final View pattern = new View();
  private boolean hasPattern;
  private boolean wantsValues = true;
  private @Nullable String type;
  private long count = DEFAULT_COUNT;
  private int elements;

  /** Starts a scan. Nothing else may write to the reply until {@link #writeReply}. */
  public ScanRequest(Call call) {
    this.call = call;
    reply = call.reply();
    mark = reply.length();
  }

  /** Parses a cursor argument as an unsigned 64-bit number, like {@code strtoul}. */
  public static long cursor(Call call, int index) {
    Arguments arguments = call.arguments();
    byte[] array = arguments.array();
    int at = arguments.offset(index);
    int end = at + arguments.length(index);
    boolean negative = at < end && array[at] == '-';
    if (at + 1 < end && (negative || array[at] == '+')) {
      at++;
    }
    long value = 0;
    for (; at < end && array[at] != 0; at++) {
      int digit = array[at] - '0';
      if (digit < 0
          || digit > 9
          || Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, 10)) > 0) {
        throw INVALID_CURSOR;
      }
      value = value * 10 + digit;
    }
    return negative ? -value : value;
  }

  /** Parses the options, starting at argument {@code first}. */
  public ScanRequest read(int first) {
    return read(first, null);
  }

  /** Parses the options like {@link #read(int)}, and also accepts {@code TYPE}. */
  public ScanRequest readTyped(int first) {
    return read(first, TYPE);
  }

  /** Parses the options like {@link #read(int)}, and also accepts {@code NOVALUES}. */
  public ScanRequest readForHash(int first) {
    return read(first, NOVALUES);
  }

  private ScanRequest read(int first, @Nullable Word extraOption) {
    Arguments arguments = call.arguments();

    for (int i = first; i < call.count(); i++) {
      boolean hasValue = i + 1 < call.count();
      if (hasValue && arguments.is(i, COUNT)) {
        count = call.integer(++i);
        if (count < 1) {
          throw CommandErrors.SYNTAX;
        }
      } else if (hasValue && arguments.is(i, MATCH)) {
        pattern.of(arguments, ++i);
        hasPattern = pattern.length() != 1 || pattern.array()[pattern.offset()] != '*';
      } else if (hasValue && TYPE.equals(extraOption) && arguments.is(i, TYPE)) {
        type = arguments.shortText(++i);
      } else if (NOVALUES.equals(extraOption) && arguments.is(i, NOVALUES)) {
        wantsValues = false;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }

    return this;
  }

  /** Returns the approximate number of elements to visit. */
  public long count() {
    return count;
  }

  /** Returns false if the request has the option {@code NOVALUES}. */
  public boolean wantsValues() {
    return wantsValues;
  }

  /** Returns whether an element passes the {@code MATCH} filter. */
  public boolean accepts(View element) {
    return !hasPattern || Pattern.matches(pattern, element);
  }

  /** Returns whether the request has a {@code TYPE} filter. */
  public boolean hasType() {
    return type != null;
  }

  /** Returns whether a type passes the {@code TYPE} filter. An unknown type name matches no key. */
  public boolean accepts(ValueType valueType) {
    return type == null || valueType.text().equalsIgnoreCase(type);
  }

  /** Adds a string to the reply. */
  public void found(View element) {
    reply.bulk(element.array(), element.offset(), element.length());
    elements++;
  }

  /** Completes the reply by inserting the next cursor before the elements. */
  public void writeReply(long cursor) {
    int end = reply.length();
    reply.array(2);
    reply.bulk(Long.toUnsignedString(cursor));
    reply.array(elements);
    reply.moveHead(mark, end);
  }

  /** Writes the reply for a key that does not exist. */
  public static void writeEmptyReply(Reply reply) {
    reply.array(2);
    reply.bulk("0");
    reply.array(0);
  }
}
