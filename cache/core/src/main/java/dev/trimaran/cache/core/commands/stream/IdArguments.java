package dev.trimaran.cache.core.commands.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses stream IDs from the arguments of a command. As in Redis, anything after a zero byte is
 * ignored.
 */
final class IdArguments {

  static final CommandException INVALID =
      new CommandException("ERR Invalid stream ID specified as stream command argument");
  private static final CommandException INVALID_START =
      new CommandException("ERR invalid start ID for the interval");
  private static final CommandException INVALID_END =
      new CommandException("ERR invalid end ID for the interval");

  private static final int MAX_LENGTH = 127;

  private IdArguments() {}

  /** Returns whether an argument is the given single character, such as {@code $}. */
  static boolean isSymbol(Call call, int index, char sign) {
    Arguments args = call.arguments();
    int length = args.length(index);
    int at = args.offset(index);
    return length > 0 && args.array()[at] == sign && (length == 1 || args.array()[at + 1] == 0);
  }

  /** Parses an ID, or throws the error reply. An omitted sequence number is 0. */
  static StreamId id(Call call, int index) {
    return required(idOrNull(call, index));
  }

  static @Nullable StreamId idOrNull(Call call, int index) {
    return parse(text(call, index, 0), 0);
  }

  /** Parses all arguments from {@code first} onward as IDs. */
  static List<StreamId> ids(Call call, int first) {
    List<StreamId> ids = new ArrayList<>(call.count() - first);
    for (int i = first; i < call.count(); i++) {
      ids.add(id(call, i));
    }
    return ids;
  }

  /**
   * Parses an ID whose sequence number is to be generated, such as {@code 17-*}, and returns it
   * with sequence number 0. Returns null if the argument has any other form.
   */
  static @Nullable StreamId withOpenSequence(Call call, int index) {
    String text = text(call, index, 0);
    boolean isOpen = text.endsWith("-*") && text.indexOf('-') == text.length() - 2;
    return isOpen ? required(parse(text.substring(0, text.length() - 2), 0)) : null;
  }

  /** Parses an ID, or {@code -} for the lowest ID, or {@code +} for the highest. */
  static StreamId idOrEdge(Call call, int index, long missingSequence) {
    String text = text(call, index, 0);
    return switch (text) {
      case "-" -> StreamId.MIN;
      case "+" -> StreamId.MAX;
      default -> required(parse(text, missingSequence));
    };
  }

  /** Parses the start of a range. A leading {@code (} makes it exclusive. */
  static StreamId start(Call call, int index) {
    if (!isExclusive(call, index)) {
      return idOrEdge(call, index, 0);
    }
    StreamId before = required(parse(text(call, index, 1), 0));
    if (before.equals(StreamId.MAX)) {
      throw INVALID_START;
    }
    return before.next();
  }

  /**
   * Parses the end of a range. If the ID has no sequence number, the range includes all entries of
   * that millisecond.
   */
  static StreamId end(Call call, int index) {
    if (!isExclusive(call, index)) {
      return idOrEdge(call, index, -1);
    }
    StreamId excluded = required(parse(text(call, index, 1), -1));
    if (excluded.equals(StreamId.MIN)) {
      throw INVALID_END;
    }
    return excluded.previous();
  }

  private static boolean isExclusive(Call call, int index) {
    Arguments args = call.arguments();
    return args.length(index) > 1 && args.array()[args.offset(index)] == '(';
  }

  /**
   * Returns an argument without its first {@code skipped} bytes. Returns an empty string if the
   * argument is too long to be an ID.
   */
  private static String text(Call call, int index, int skipped) {
    Arguments args = call.arguments();
    int length = args.length(index) - skipped;
    if (length > MAX_LENGTH) {
      return "";
    }
    String text = new String(args.array(), args.offset(index) + skipped, length, ISO_8859_1);
    int zero = text.indexOf(0);
    return zero < 0 ? text : text.substring(0, zero);
  }

  private static StreamId required(@Nullable StreamId id) {
    if (id == null) {
      throw INVALID;
    }
    return id;
  }

  private static @Nullable StreamId parse(String text, long missingSequence) {
    int dash = text.indexOf('-');
    try {
      return dash < 0
          ? new StreamId(unsigned(text, 0, text.length()), missingSequence)
          : new StreamId(unsigned(text, 0, dash), unsigned(text, dash + 1, text.length()));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /**
   * Parses a number like C's {@code strtoull}. Leading whitespace, a sign and leading zeros are
   * allowed. Negative numbers are handled as in Redis: a plain one such as {@code -5} is rejected,
   * but one with leading whitespace or leading zeros, such as {@code -05}, is accepted and wraps
   * around to 2^64 minus its magnitude.
   */
  private static long unsigned(String text, int from, int end) {
    int at = from;
    while (at < end && " \t\n\013\f\r".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    if (at + 1 >= end || text.charAt(at) != '-' || text.charAt(at + 1) == '+') {
      return Long.parseUnsignedLong(text, at, end, 10);
    }
    long negated = -Long.parseUnsignedLong(text, at + 1, end, 10);
    if (at == from && text.charAt(at + 1) != '0' && negated < 0) {
      throw new NumberFormatException("negative");
    }
    return negated;
  }
}
