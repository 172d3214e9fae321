package dev.trimaran.events.node.group;

import dev.trimaran.events.core.model.StreamNames;

/**
 * Identifies a consumer group.
 *
 * @param stream the stream that the group reads, or {@code $all}
 * @param name the group name, which is unique per stream
 */
public record GroupKey(String stream, String name) {

  private static final String PREFIX = "$persistentsubscription-";

  /** Returns whether a stream is one of the system streams that store a group's state. */
  static boolean isGroupStream(String stream) {
    return stream.startsWith(PREFIX);
  }

  public boolean readsAll() {
    return stream.equals(StreamNames.ALL);
  }

  /** Returns the subscription id that clients see. */
  public String id() {
    return stream + "::" + name;
  }

  String checkpointStream() {
    return PREFIX + id() + "-checkpoint";
  }

  String parkedStream() {
    return PREFIX + id() + "-parked";
  }
}
