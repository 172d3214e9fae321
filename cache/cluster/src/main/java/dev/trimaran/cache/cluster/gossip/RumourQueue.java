package dev.trimaran.cache.cluster.gossip;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rumours that this member still passes on, at most one about each member. Those that it has
 * sent least often go first (SWIM, section 4.1).
 */
final class RumourQueue {

  /** A member sends a rumour this often for each decimal digit of the cluster's size. */
  private static final int SENDS_PER_DIGIT = 4;

  /** At index n: the rumours that were sent n times, by run, oldest first. */
  private final List<Map<Integer, Rumour>> bySends = new ArrayList<>();

  /** With this many sends a rumour misses a member very rarely. */
  static int mostSends(int members) {
    return SENDS_PER_DIGIT * Integer.toString(members).length();
  }

  /** Adds a rumour in place of an earlier one about the same member. */
  void add(Rumour rumour) {
    remove(rumour.run());
    sent(0).put(rumour.run(), rumour);
  }

  void remove(int run) {
    bySends.forEach(rumours -> rumours.remove(run));
  }

  boolean isEmpty() {
    return bySends.stream().allMatch(Map::isEmpty);
  }

  /** The rumours for one message, which count as sent. */
  List<Rumour> take(int members) {
    List<Rumour> taken = new ArrayList<>();
    List<Integer> sendsOfTaken = new ArrayList<>();
    int room = GossipCodec.PAYLOAD_BYTES;
    for (int sends = 0; sends < bySends.size(); sends++) {
      Iterator<Rumour> rumours = bySends.get(sends).values().iterator();
      while (room > 0 && rumours.hasNext()) {
        Rumour rumour = rumours.next();
        room -= GossipCodec.size(rumour);
        if (room >= 0) {
          rumours.remove();
          taken.add(rumour);
          sendsOfTaken.add(sends + 1);
        }
      }
    }
    int mostSends = mostSends(members);
    for (int i = 0; i < taken.size(); i++) {
      if (sendsOfTaken.get(i) < mostSends) {
        sent(sendsOfTaken.get(i)).put(taken.get(i).run(), taken.get(i));
      }
    }
    return taken;
  }

  private Map<Integer, Rumour> sent(int times) {
    while (bySends.size() <= times) {
      bySends.add(new LinkedHashMap<>());
    }
    return bySends.get(times);
  }
}
