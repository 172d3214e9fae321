package dev.trimaran.cache.core.acl;

/**
 * Why a request is not allowed.
 *
 * @param what the command, key or channel
 */
record Denial(Reason reason, String what) {

  /** What was not allowed. */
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

  /** The error reply for the client. */
  String refusal() {
    return switch (reason) {
      case COMMAND -> "NOPERM this user has no permissions to run the '" + what + "' command";
      case KEY -> "NOPERM this user has no permissions to access one of the keys used as arguments";
      case CHANNEL ->
          "NOPERM this user has no permissions to access one of the channels used as arguments";
      case AUTH -> "WRONGPASS invalid username-password pair or user is disabled.";
    };
  }

  /** The reply of {@code EXEC} for a request that was allowed when it was queued. */
  String withdrawal() {
    return "NOPERM ACLs rules changed between the moment the transaction was accumulated and the"
        + " EXEC call. This command is no longer allowed for the following reason: no permission to "
        + switch (reason) {
          case COMMAND, AUTH -> "execute the command or subcommand";
          case KEY -> "touch the specified keys";
          case CHANNEL -> "access one of the channels used as arguments";
        };
  }

  /** The error for a script. */
  String inScript() {
    return "ERR The user executing the script can't "
        + switch (reason) {
          case COMMAND, AUTH -> "run this command or subcommand";
          case KEY -> "access at least one of the keys mentioned in the command arguments";
          case CHANNEL -> "publish to the channel mentioned in the command";
        };
  }

  /** The reply of {@code ACL DRYRUN}. */
  String explanation() {
    return switch (reason) {
      case COMMAND -> "This user has no permissions to run the '" + what + "' command";
      case KEY -> "This user has no permissions to access the '" + what + "' key";
      case CHANNEL -> "This user has no permissions to access the '" + what + "' channel";
      case AUTH -> refusal();
    };
  }
}
