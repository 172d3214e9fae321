package dev.trimaran.events.testkit;

/** Checks that a command was rejected as expected. */
final class Rejections {

  private Rejections() {}

  static void check(
      DeciderScenario.Result<?, ?> result,
      Class<? extends RuntimeException> exceptionType,
      String message) {
    String expected =
        result.description()
            + "expected the command to be rejected with "
            + exceptionType.getSimpleName()
            + (message.isEmpty() ? "" : " containing \"" + message + "\"");
    RuntimeException rejection = result.rejection();
    if (rejection == null) {
      throw new AssertionError(expected + ", but it succeeded: " + result.events());
    }
    if (!exceptionType.isInstance(rejection)
        || !String.valueOf(rejection.getMessage()).contains(message)) {
      throw new AssertionError(expected + ", but it was rejected with " + rejection, rejection);
    }
  }
}
