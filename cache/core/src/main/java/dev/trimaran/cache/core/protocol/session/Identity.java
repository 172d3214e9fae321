package dev.trimaran.cache.core.protocol.session;

/** The user whose permissions apply to a connection. */
public interface Identity {

  /** The default user of a server without passwords, who has all permissions. */
  Identity UNRESTRICTED =
      new Identity() {
        @Override
        public String name() {
          return "default";
        }

        @Override
        public boolean isUnrestricted() {
          return true;
        }

        @Override
        public boolean mayReadAllKeys(String command) {
          return true;
        }
      };

  /** Returns the user name. */
  String name();

  /** Returns whether the user has all permissions, so that checks can be skipped. */
  boolean isUnrestricted();

  /**
   * Returns whether the user may read every key with the given command. This permission is required
   * when a command chooses the keys to read based on stored values, as {@code SORT ... BY} does.
   */
  boolean mayReadAllKeys(String command);
}
