package dev.trimaran.raft.client;

import dev.trimaran.raft.client.etcd.WatchResponse;

/**
 * Receives the responses of a {@link Watch} in order. The methods run on a network thread and must
 * not block.
 */
public interface WatchListener {

  /**
   * Receives a response: the creation of the watch ({@code created} is set), events, or a progress
   * notification (no events). The creation is reported only once, even if the watch later moves to
   * another endpoint.
   */
  void response(WatchResponse response);

  /**
   * Called when the watch has failed or the server has canceled it, for example because the
   * requested revision was compacted.
   */
  void ended(KvException reason);
}
