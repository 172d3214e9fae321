package dev.trimaran.cli.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.Compare.CompareResult;
import dev.trimaran.raft.client.etcd.Compare.CompareTarget;
import dev.trimaran.raft.client.etcd.RequestOp;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * Parses a transaction in etcdctl's syntax: comparisons such as {@code mod("key") > "0"}, and
 * operations such as {@code put key "a value"}, {@code get key --prefix} and {@code del key}.
 */
final class TxnText {

  private static final Pattern COMPARE =
      Pattern.compile(
          "\\s*(?<target>\\w+)\\s*\\(\\s*(?<key>"
              + ShellWords.QUOTED
              + "|[^\"'`)]+?)\\s*\\)\\s*(?<sign>[=!<>]+)\\s*(?<operand>"
              + ShellWords.QUOTED
              + "|[^\"'`\\s]\\S*)\\s*");

  /** Typographic quotes, which word processors and some terminals substitute for plain quotes. */
  private static final String TYPOGRAPHIC_QUOTES =
      "\u201C\u201D\u201E\u201F\u2018\u2019\u201A\u00AB\u00BB";

  private TxnText() {}

  static Compare compare(String line) {
    Matcher matcher = COMPARE.matcher(line);
    if (!matcher.matches()) {
      throw syntaxError(
          "'" + line.strip() + "' is not a valid comparison; quote values that contain spaces");
    }
    Compare.Builder compare =
        Compare.newBuilder()
            .setKey(ByteString.copyFromUtf8(operand(matcher.group("key"))))
            .setResult(result(matcher.group("sign")));
    String operand = operand(matcher.group("operand"));
    return switch (matcher.group("target")) {
      case "ver", "version" ->
          compare.setTarget(CompareTarget.VERSION).setVersion(number(operand)).build();
      case "c", "create" ->
          compare.setTarget(CompareTarget.CREATE).setCreateRevision(number(operand)).build();
      case "m", "mod" ->
          compare.setTarget(CompareTarget.MOD).setModRevision(number(operand)).build();
      case "val", "value" ->
          compare.setTarget(CompareTarget.VALUE).setValue(ByteString.copyFromUtf8(operand)).build();
      case "lease" ->
          compare.setTarget(CompareTarget.LEASE).setLease(PutOptions.leaseId(operand)).build();
      default ->
          throw syntaxError(
              "'" + matcher.group("target") + "' is not a field that can be compared");
    };
  }

  private static CompareResult result(String sign) {
    return switch (sign) {
      case "=", "==" -> CompareResult.EQUAL;
      case "!=" -> CompareResult.NOT_EQUAL;
      case "<" -> CompareResult.LESS;
      case ">" -> CompareResult.GREATER;
      default -> throw syntaxError("'" + sign + "' is not a comparison operator");
    };
  }

  static RequestOp operation(String line) {
    List<String> words = ShellWords.split(line);
    if (words.isEmpty()) {
      throw syntaxError("an operation is empty");
    }
    String[] rest = words.subList(1, words.size()).toArray(String[]::new);
    RequestOp.Builder operation = RequestOp.newBuilder();
    return switch (words.getFirst()) {
      case "put" ->
          operation
              .setRequestPut(
                  parse(new PutOptions(), rest, line)
                      .request(() -> {
                        throw syntaxError("'" + line.strip() + "' has no value");
                      }))
              .build();
      case "get" ->
          operation.setRequestRange(parse(new GetOptions(), rest, line).request()).build();
      case "del" ->
          operation.setRequestDeleteRange(parse(new DelOptions(), rest, line).request()).build();
      default -> throw syntaxError("'" + words.getFirst() + "' is not a transaction operation");
    };
  }

  private static <T> T parse(T options, String[] words, String line) {
    try {
      new CommandLine(options).setExpandAtFiles(false).parseArgs(words);
      return options;
    } catch (CommandLine.ParameterException e) {
      throw syntaxError("'" + line.strip() + "': " + e.getMessage());
    }
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw syntaxError("'" + text + "' is not a number");
    }
  }

  private static String operand(String word) {
    if (TYPOGRAPHIC_QUOTES.indexOf(word.charAt(0)) >= 0) {
      throw syntaxError("the quotes around " + word + " are typographic quotes; use \" instead");
    }
    return ShellWords.unquote(word);
  }

  private static TrimaranException syntaxError(String message) {
    boolean hasNoBreakSpace = message.chars().anyMatch(c -> c == 0xA0 || c == 0x202F);
    return TrimaranException.invalid(
        "BAD_TXN",
        hasNoBreakSpace
            ? message + "; it has a no-break space, which does not separate words"
            : message,
        "write a comparison as FIELD(\"key\") OPERATOR \"value\", where FIELD is mod, create,"
            + " version, value or lease and OPERATOR is =, !=, < or >; write an operation as put"
            + " KEY VALUE, get KEY or del KEY");
  }
}
