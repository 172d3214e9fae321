package dev.trimaran.cache.node.listener;

/** Traffic counters for a listener's connections. Used only on the listener's event loop. */
public final class Traffic {

  private long bytesIn;
  private long bytesOut;
  private long reads;
  private long writes;
  private long queryLimitDisconnects;
  private long outputLimitDisconnects;
  private long evicted;

  void read(int bytes) {
    reads++;
    bytesIn += bytes;
  }

  void wrote(int bytes) {
    writes++;
    bytesOut += bytes;
  }

  void countQueryLimitDisconnect() {
    queryLimitDisconnects++;
  }

  void countOutputLimitDisconnect() {
    outputLimitDisconnects++;
  }

  /** Counts a client that was closed because all clients combined used too much memory. */
  public void closedForMemory() {
    evicted++;
  }

  /** Returns the number of bytes received, after TLS decryption. */
  public long bytesIn() {
    return bytesIn;
  }

  /** Returns the number of bytes sent. */
  public long bytesOut() {
    return bytesOut;
  }

  /** Returns the number of socket reads that returned data. */
  public long reads() {
    return reads;
  }

  /** Returns the number of socket writes. */
  public long writes() {
    return writes;
  }

  /**
   * Returns the number of clients closed because their unexecuted requests used too much memory.
   */
  public long queryLimitDisconnects() {
    return queryLimitDisconnects;
  }

  /** Returns the number of clients closed because their unsent replies exceeded a limit. */
  public long outputLimitDisconnects() {
    return outputLimitDisconnects;
  }

  /** Returns the number of clients closed because all clients combined used too much memory. */
  public long evictedClients() {
    return evicted;
  }
}
