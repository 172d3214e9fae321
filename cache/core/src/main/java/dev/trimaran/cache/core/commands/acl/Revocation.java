package dev.trimaran.cache.core.commands.acl;

/**
 * A callback that closes connections and subscriptions after their user has lost the required
 * permissions.
 */
public interface Revocation {

  /** Called after a user has been deleted. */
  void onUserRemoved(String user);

  /** Called after a user has lost access to some channels. */
  void onChannelsRevoked(String user);
}
