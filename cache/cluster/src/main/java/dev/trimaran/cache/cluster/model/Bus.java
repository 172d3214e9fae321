package dev.trimaran.cache.cluster.model;

/** Sends frames to other nodes. Frames may be lost, duplicated or reordered, but not altered. */
public interface Bus {

  /** Frames of one channel do not wait behind those of another. */
  enum Channel {
    /** Small frames that are sensitive to delay. */
    CONTROL,
    /** Replicas' acknowledgements. They wait until the log is as durable as its policy requires. */
    ACKNOWLEDGEMENTS,
    /** Replicated writes and the entries of resyncs. */
    STREAM,
    /** Client requests and replies. They wait for the log, as acknowledgements do. */
    CLIENTS
  }

  /** Sends a frame without blocking. The array must not be modified afterwards. */
  void send(String address, Channel channel, byte[] frame);
}
