package dev.trimaran.learn.store;

/**
 * A stored event with its position and revision.
 *
 * @param position the event's index among all events, starting at 0 and without gaps
 * @param revision the event's index within its stream, starting at 0 and without gaps
 */
public record StoredEvent(long position, String stream, long revision, String id) {

  @Override
  public String toString() {
    return position + ":" + revision + "@" + stream + ":" + id;
  }
}
