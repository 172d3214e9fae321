package dev.trimaran.cache.node.differential;

/**
 * Two replies that do not match.
 *
 * @param step the index of the step, or the number of steps if the final keyspaces differ
 * @param command the name of the command
 * @param line the command as a redis-cli line
 */
record Difference(int step, String command, String line, String left, String right) {

  /** The key for deduplicating differences: the command and the start of each reply. */
  String kind() {
    return command + " " + brief(left) + " / " + brief(right);
  }

  private static String brief(String answer) {
    String masked = answer.replaceAll("[0-9]+", "#");
    return masked.length() > 50 ? masked.substring(0, 50) : masked;
  }
}
