package dev.trimaran.cache.core.commands.acl;

/**
 * The reason why a request was denied.
 *
 * @param target the command, key or channel that the user may not access
 */
record Denial(Reason reason, String target) {

  /** The kind of check that failed. */
  enum Reason {
    COMMAND("command"),
    KEY("key"),
    CHANNEL("channel"),
    AUTH("auth");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  /** Returns the error reply for the client. */
  String errorReply() {
    return switch (reason) {
      case COMMAND -> "NOPERM this user has no permissions to run the '" + target + "' command";
      case KEY -> "NOPERM this user has no permissions to access one of the keys used as arguments";
      case CHANNEL ->
          "NOPERM this user has no permissions to access one of the channels used as arguments";
      case AUTH -> "WRONGPASS invalid username-password pair or user is disabled.";
    };
  }

  /**
   * Returns the error that {@code EXEC} reports for a request that was allowed when it was queued
   * but is now denied.
   */
  String execErrorReply() {
    return "NOPERM ACLs rules changed between the moment the transaction was accumulated and the"
        + " EXEC call. This command is no longer allowed for the following reason: no permission to "
        + switch (reason) {
          case COMMAND, AUTH -> "execute the command or subcommand";
          case KEY -> "touch the specified keys";
          case CHANNEL -> "access one of the channels used as arguments";
        };
  }

  /** Returns the error reply for a denied request that a script sent. */
  String scriptErrorReply() {
    return "ERR The user executing the script can't "
        + switch (reason) {
          case COMMAND, AUTH -> "run this command or subcommand";
          case KEY -> "access at least one of the keys mentioned in the command arguments";
          case CHANNEL -> "publish to the channel mentioned in the command";
        };
  }

  /** Returns the reply to {@code ACL DRYRUN}. */
  String explanation() {
    return switch (reason) {
      case COMMAND -> "This user has no permissions to run the '" + target + "' command";
      case KEY -> "This user has no permissions to access the '" + target + "' key";
      case CHANNEL -> "This user has no permissions to access the '" + target + "' channel";
      case AUTH -> errorReply();
    };
  }
}
