package dev.trimaran.client.api;

/** One acquisition of a lock. It belongs to no thread, so any thread may use or close it. */
public interface LockHandle extends AutoCloseable {
  /**
   * Returns the fencing token, which is greater than that of every earlier holder of the lock,
   * unless a restore or recovery has raised the store's revision too little.
   */
  long token();

  /**
   * Returns the key in the key-value store. The name can recur, so a fenced transaction must
   * compare the key's create revision with the token.
   */
  String key();

  /**
   * Returns false once the lock is released or may be lost, without sending a request. The process
   * can pause right after this check, so only fencing makes a write safe.
   *
   * <p>A loss can be reported late if somebody revokes the lease or deletes the lock's key,
   * normally by up to two seconds. It can also be reported late against etcd and Trimaran 0.3 or
   * earlier, where a deposed leader can still acknowledge renewals.
   */
  boolean isHeld();

  /**
   * Adds a listener that runs once, on its own thread, if the lock is lost before this handle is
   * closed. It also runs if the lock is already lost. Closing the client counts as a loss.
   */
  void onLost(Runnable listener);

  /**
   * Releases the lock. This method does not fail and may be repeated. If the cluster is
   * unreachable, the release continues in the background.
   */
  @Override
  void close();
}
