package dev.trimaran.events.testkit;

/** Checks that a command was rejected as expected. */
final class Rejections {

  private Rejections() {}

  static void check(Story.End<?, ?> end, Class<? extends RuntimeException> by, String message) {
    String expected =
        end.description()
            + "expected the command to be rejected with "
            + by.getSimpleName()
            + (message.isEmpty() ? "" : " containing \"" + message + "\"");
    RuntimeException refusal = end.rejection();
    if (refusal == null) {
      throw new AssertionError(expected + ", but it succeeded: " + end.events());
    }
    if (!by.isInstance(refusal) || !String.valueOf(refusal.getMessage()).contains(message)) {
      throw new AssertionError(expected + ", but it was rejected with " + refusal, refusal);
    }
  }
}
