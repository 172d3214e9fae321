package dev.trimaran.raft.client;

import dev.trimaran.raft.client.etcd.WatchResponse;

/**
 * Receives the responses of a {@link Watch} in order. The methods run on a network thread and must
 * not block.
 */
public interface WatchListener {

  /**
   * Receives a response. There are three kinds: a confirmation that the watch was created ({@code
   * created} is set), a list of events, and a progress notification (which has no events). The
   * confirmation is delivered only once, even if the watch later moves to another endpoint.
   */
  void response(WatchResponse response);

  /**
   * Called when the watch has failed or the server has canceled it, for example because the
   * requested revision was compacted.
   */
  void ended(KvException reason);

  /**
   * Called when the watch has reconnected, before any further response. The cluster may have been
   * replaced meanwhile.
   */
  default void resumed() {}
}
