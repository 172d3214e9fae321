package dev.trimaran.cache.core.session;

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
        public boolean readsAllKeys(String command) {
          return true;
        }
      };

  /** Returns the user name. */
  String name();

  /** Returns whether the user has all permissions, so that checks can be skipped. */
  boolean isUnrestricted();

  /**
   * Returns whether the user may read every key with the given command. This permission is required
   * when the keys to read depend on stored values, as in {@code SORT BY}.
   */
  boolean readsAllKeys(String command);
}
