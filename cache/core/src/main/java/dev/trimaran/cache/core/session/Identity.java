package dev.trimaran.cache.core.session;

/** The user that a connection acts as. */
public interface Identity {

  /** The default user of a server without passwords, who has all permissions. */
  Identity UNRESTRICTED =
      new Identity() {
        @Override
        public String name() {
          return "default";
        }

        @Override
        public boolean unlimited() {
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
  boolean unlimited();

  /**
   * Returns whether the user may read every key with the given command. This is required when
   * stored values determine the keys to read, as in {@code SORT BY}.
   */
  boolean readsAllKeys(String command);
}
