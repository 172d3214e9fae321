package dev.trimaran.events.toolkit.worker.contention;

/** The right to use a resource until {@link #close}, which any thread may call repeatedly. */
public interface Permit extends AutoCloseable {

  /** The permit of a thread that is not limited. */
  Permit NONE = () -> {};

  @Override
  void close();
}
