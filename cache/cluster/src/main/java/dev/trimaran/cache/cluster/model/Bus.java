package dev.trimaran.cache.cluster.model;

/** The port to the other nodes. It may lose, repeat and reorder frames, but never alters one. */
public interface Bus {

  /** Frames of one channel do not wait behind those of another. */
  enum Channel {
    /** Small frames that must not be late. */
    CONTROL,
    /** Acknowledgements of copies; they leave when the append log is as safe as it promises. */
    ACKNOWLEDGEMENTS,
    /** Effects and entries. */
    STREAM,
    /** Requests of clients, and replies; they leave as acknowledgements do. */
    CLIENTS
  }

  /** Sends a frame, which nobody changes afterwards; never waits. */
  void send(String address, Channel channel, byte[] frame);
}
