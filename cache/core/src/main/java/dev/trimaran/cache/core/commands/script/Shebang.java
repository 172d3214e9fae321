package dev.trimaran.cache.core.commands.script;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.resp.InlineCommand;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The shebang of a script: a first line that starts with {@code #!}, such as {@code #!lua
 * flags=no-writes}.
 *
 * @param words the engine name including {@code #!}, followed by the options
 * @param rest the remaining code, starting with the line break so that line numbers are preserved
 */
record Shebang(List<String> words, byte[] rest) {

  static final int MAX_LINE_BYTES = 64 << 10;

  static boolean isPresent(byte[] code) {
    return code.length >= 2 && code[0] == '#' && code[1] == '!';
  }

  /**
   * Parses the shebang of the code.
   *
   * @param singleLineError the error text if the code has only one line
   * @param quoteError the error text if a quote is not closed
   */
  static Shebang of(byte[] code, String singleLineError, String quoteError) {
    int end = 0;
    while (end < code.length && code[end] != '\n') {
      end++;
    }
    if (end == code.length) {
      throw new CommandException(singleLineError);
    }
    if (end > MAX_LINE_BYTES) {
      throw new CommandException(
          singleLineError + ": the first line must have at most " + MAX_LINE_BYTES + " bytes");
    }
    Arguments line = new Arguments();
    line.begin(Arrays.copyOf(code, end));
    if (!InlineCommand.split(line.array(), 0, end, line)) {
      throw new CommandException(quoteError);
    }
    return new Shebang(
        IntStream.range(0, line.count()).mapToObj(line::text).toList(),
        Arrays.copyOfRange(code, end, code.length));
  }

  String engine() {
    return words.getFirst().substring(2);
  }

  List<String> options() {
    return words.subList(1, words.size());
  }
}
