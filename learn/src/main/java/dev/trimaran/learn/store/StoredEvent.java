package dev.trimaran.learn.store;

/**
 * An event with its places.
 *
 * @param position among all events: from 0, without gaps
 * @param revision in its stream: from 0, without gaps
 */
public record StoredEvent(long position, String stream, long revision, String id) {

  @Override
  public String toString() {
    return position + ":" + revision + "@" + stream + ":" + id;
  }
}
