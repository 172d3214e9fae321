package dev.trimaran.events.toolkit.context;

/**
 * Supplies the metadata of new events from the application's own context, such as the current
 * request.
 */
@FunctionalInterface
public interface MetadataSource {

  /**
   * Returns the metadata for an event that the current thread is writing, or {@link Metadata#NONE}.
   * An exception fails the write.
   */
  Metadata metadata();
}
