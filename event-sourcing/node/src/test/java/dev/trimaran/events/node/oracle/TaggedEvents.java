package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.stream.NameHash;
import dev.trimaran.events.core.stream.StreamKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The in-memory index that evaluates append conditions. A condition rejects an append if an event
 * with given types and tags was recorded after a given log position. The index lists the position
 * of every tagged event under each of its tags and under its type. For untagged events, the index
 * remembers only the position of the latest event of each type.
 *
 * <p>A tagged event uses up to six bytes for each tag and for its type. Each distinct tag or type
 * uses 200 to 400 bytes. Untagged events use no memory per event.
 */
final class TaggedEvents {

  /** The maximum length of a tag or type name that is stored verbatim. Longer names are hashed. */
  private static final int MAX_NAME_LENGTH = 100;

  private final Map<String, PositionList> tags = new HashMap<>();
  private final Map<String, PositionList> types = new HashMap<>();
  private final Map<String, Long> lastOfType = new HashMap<>();
  private final NameHash hash;
  private long last = -1;

  /**
   * Creates an empty index.
   *
   * @param hash the hash function for names that are too long to store verbatim
   */
  public TaggedEvents(NameHash hash) {
    this.hash = hash;
  }

  /** Returns the name, or its hash if the name is too long. */
  private String key(String name) {
    if (name.length() <= MAX_NAME_LENGTH) {
      return name;
    }
    StreamKey digest = hash.hash(name);
    return String.format(Locale.ROOT, "\0%016x%016x", digest.high(), digest.low());
  }

  /**
   * Adds a newly recorded event. System events are ignored, because they never match a condition.
   */
  public void add(String stream, ProposedEvent event, long position) {
    if (StreamNames.isSystem(stream, event.type())) {
      return;
    }
    last = position;
    String type = key(event.type());
    lastOfType.put(type, position);
    if (event.tags().isEmpty()) {
      return;
    }
    add(types, type, position);
    for (String tag : event.tags()) {
      add(tags, key(tag), position);
    }
  }

  private void add(Map<String, PositionList> lists, String name, long position) {
    PositionList list = lists.get(name);
    if (list == null) {
      list = new PositionList();
      lists.put(name, list);
    }
    if (list.last() < position) {

      list.add(position);
    }
  }

  /**
   * Finds an event that violates a condition. If several events violate it, the result is not
   * necessarily the latest of them.
   *
   * @return the event's position, or -1 if no event violates the condition
   */
  public long violation(AppendCondition condition) {
    EventQuery query = condition.none();
    if (query.items().isEmpty()) {
      return last > condition.after() ? last : -1;
    }
    for (EventQuery.Item item : query.items()) {
      long found = match(item, condition.after());
      if (found >= 0) {
        return found;
      }
    }
    return -1;
  }

  private long match(EventQuery.Item item, long after) {
    return item.tags().isEmpty() ? matchTypes(item.types(), after) : matchTags(item, after);
  }

  private long matchTypes(List<String> wanted, long after) {
    long found = wanted.isEmpty() ? last : -1;
    for (String type : wanted) {
      found = Math.max(found, lastOfType.getOrDefault(key(type), -1L));
    }
    return found > after ? found : -1;
  }

  private long matchTags(EventQuery.Item item, long after) {
    List<PositionList.Cursor> all = new ArrayList<>();
    for (String tag : item.tags()) {
      PositionList list = tags.get(key(tag));
      if (list == null || list.last() <= after) {
        return -1;
      }
      all.add(list.cursor());
    }
    List<PositionList.Cursor> any = new ArrayList<>();
    for (String type : item.types()) {
      PositionList list = types.get(key(type));
      if (list != null && list.last() > after) {
        any.add(list.cursor());
      }
    }
    if (!item.types().isEmpty() && any.isEmpty()) {
      return -1;
    }
    return intersect(all, any, after + 1);
  }

  /**
   * Returns the first position that occurs in all the lists in {@code all} and in at least one list
   * in {@code any}. If {@code any} is empty, it is ignored.
   */
  private static long intersect(
      List<PositionList.Cursor> all, List<PositionList.Cursor> any, long from) {
    long wanted = from;
    while (wanted != Long.MAX_VALUE) {
      long furthest = wanted;
      for (PositionList.Cursor cursor : all) {
        furthest = Math.max(furthest, cursor.seek(furthest));
      }
      if (!any.isEmpty() && furthest != Long.MAX_VALUE) {
        long nearest = Long.MAX_VALUE;
        for (PositionList.Cursor cursor : any) {
          nearest = Math.min(nearest, cursor.seek(furthest));
        }
        furthest = nearest;
      }
      if (furthest == wanted) {
        return wanted;
      }
      wanted = furthest;
    }
    return -1;
  }
}
