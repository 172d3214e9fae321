package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.client.failure.TrimaranException;

/**
 * The value of {@code --expect}: {@code any}, {@code no-stream}, {@code exists}, or a revision.
 *
 * @param kind the kind of expectation
 * @param revision the expected revision, used only for {@link Kind#EXACTLY}
 */
record ExpectedVersion(Kind kind, long revision) {

  enum Kind {
    ANY,
    NO_STREAM,
    EXISTS,
    EXACTLY
  }

  static ExpectedVersion parse(String text) {
    return switch (text) {
      case "any" -> new ExpectedVersion(Kind.ANY, 0);
      case "no-stream" -> new ExpectedVersion(Kind.NO_STREAM, 0);
      case "exists" -> new ExpectedVersion(Kind.EXISTS, 0);
      default ->
          new ExpectedVersion(
              Kind.EXACTLY, Converters.count(text).orElseThrow(() -> invalid(text)));
    };
  }

  private static TrimaranException invalid(String text) {
    return TrimaranException.usage(
        "--expect must be any, no-stream, exists or a revision of 0 or more, not '" + text + "'",
        "use --expect any to append without a check");
  }
}
