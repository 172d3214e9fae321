package dev.trimaran.cache.core.model;

/**
 * The error replies that many commands share. The texts are the same as in Redis and must not
 * change, because clients match them.
 */
public final class CommandErrors {

  public static final CommandException SYNTAX = new CommandException("ERR syntax error");
  public static final CommandException NOT_AN_INTEGER =
      new CommandException("ERR value is not an integer or out of range");
  public static final CommandException NOT_A_32_BIT_INTEGER =
      new CommandException(
          "ERR value is out of range, value must between -2147483648 and 2147483647");
  public static final CommandException NO_SUCH_DATABASE =
      new CommandException("ERR DB index is out of range");
  public static final CommandException NOT_A_FLOAT =
      new CommandException("ERR value is not a valid float");
  public static final CommandException OUT_OF_RANGE =
      new CommandException("ERR value is out of range, must be positive");
  public static final CommandException OVERFLOW =
      new CommandException("ERR increment or decrement would overflow");
  public static final CommandException NAN_OR_INFINITY =
      new CommandException("ERR increment would produce NaN or Infinity");
  public static final CommandException WRONG_TYPE =
      new CommandException("WRONGTYPE Operation against a key holding the wrong kind of value");

  /** The {@code WRONGTYPE} error for the destination key of a command such as {@code LMOVE}. */
  public static final CommandException WRONG_TARGET_TYPE = new CommandException(WRONG_TYPE.text());

  public static final CommandException NO_SUCH_KEY = new CommandException("ERR no such key");
  public static final CommandException INDEX_OUT_OF_RANGE =
      new CommandException("ERR index out of range");
  public static final CommandException STRING_TOO_LONG =
      new CommandException("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
  public static final CommandException OUT_OF_MEMORY =
      new CommandException("OOM command not allowed when used memory > 'maxmemory'.");

  /**
   * The error for writes while the most recent attempt to save a snapshot has failed. Writes are
   * rejected because they could be lost.
   */
  public static final CommandException CANNOT_SAVE =
      new CommandException(
          "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist"
              + " to disk. Commands that may modify the data set are disabled, because this"
              + " instance is configured to report errors during writes if RDB snapshotting fails"
              + " (stop-writes-on-bgsave-error option). Please check the Redis logs for details"
              + " about the RDB error.");

  /** The error for writes while the append-only log cannot be written. */
  public static final CommandException CANNOT_LOG =
      new CommandException("MISCONF Errors writing to the AOF file: No space left on device");

  public static final CommandException INVALID_NUMKEYS =
      new CommandException("ERR numkeys should be greater than 0");
  public static final CommandException INVALID_COUNT =
      new CommandException("ERR count should be greater than 0");
  public static final CommandException NEGATIVE_LIMIT =
      new CommandException("ERR LIMIT can't be negative");

  /**
   * The error that other clients receive while a script runs longer than {@code
   * busy-reply-threshold}.
   */
  public static final CommandException SCRIPT_BUSY =
      new CommandException(
          "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.");

  /**
   * The error that other clients receive while a function runs longer than {@code
   * busy-reply-threshold}.
   */
  public static final CommandException FUNCTION_BUSY =
      new CommandException(SCRIPT_BUSY.text().replace("SCRIPT KILL", "FUNCTION KILL"));

  private CommandErrors() {}

  /** Returns the error for an invalid TTL or expiry time. */
  public static CommandException invalidExpireTime(String command) {
    return new CommandException("ERR invalid expire time in '" + command + "' command");
  }

  public static CommandException wrongNumberOfArguments(String command) {
    return new CommandException("ERR wrong number of arguments for '" + command + "' command");
  }
}
