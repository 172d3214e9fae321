package dev.trimaran.testcluster.engine;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Encodes the replies that the test cluster composes itself. Each character stands for a byte. */
final class RespText {

  private RespText() {}

  /** Encodes a number, a string, or a list or map of such values. */
  static String encode(Object value, boolean isResp3) {
    return switch (value) {
      case Number number -> ":" + number + "\r\n";
      case List<?> list -> "*" + list.size() + "\r\n" + all(list.stream(), isResp3);
      case Map<?, ?> map ->
          (isResp3 ? "%" + map.size() : "*" + 2 * map.size())
              + "\r\n"
              + all(
                  map.entrySet().stream().flatMap(e -> Stream.of(e.getKey(), e.getValue())),
                  isResp3);
      default -> "$" + value.toString().length() + "\r\n" + value + "\r\n";
    };
  }

  private static String all(Stream<?> values, boolean isResp3) {
    return values.map(value -> encode(value, isResp3)).collect(joining());
  }
}
