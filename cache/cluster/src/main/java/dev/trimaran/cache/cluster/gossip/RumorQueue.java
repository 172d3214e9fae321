package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * The rumors that this member is still spreading, at most one about each member. The rumors that
 * have been sent least often go first (SWIM, section 4.1).
 */
final class RumorQueue {

  /**
   * Each member sends a rumor {@code 4 * ceil(log10(members + 1))} times (lambda * log n in SWIM).
   * If every member sends it s times to random members, a given member misses it with a probability
   * of about e^-s: 2% for s = 4, and 0.03% for s = 8. A higher value costs bandwidth, and push-pull
   * repairs the remaining misses anyway.
   */
  private static final int SENDS_PER_DIGIT = 4;

  /** Element n holds the rumors that have been sent n times, by run ID, oldest first. */
  private final List<Map<Integer, Rumor>> bySends = new ArrayList<>();

  /** Returns how many times a rumor is sent before it is dropped. */
  static int maxSends(int members) {
    return SENDS_PER_DIGIT * Integer.toString(members).length();
  }

  /** Adds a rumor, replacing any earlier rumor about the same member. */
  void add(Rumor rumor) {
    remove(rumor.run());
    sent(0).put(rumor.run(), rumor);
  }

  void remove(int run) {
    bySends.forEach(rumors -> rumors.remove(run));
  }

  boolean isEmpty() {
    return bySends.stream().allMatch(Map::isEmpty);
  }

  /** Returns the rumors for one message, and counts them as sent. */
  List<Rumor> take(int members) {
    List<Rumor> taken = new ArrayList<>();
    List<Integer> sendsOfTaken = new ArrayList<>();
    int room = GossipCodec.PAYLOAD_BYTES;
    for (int sends = 0; sends < bySends.size(); sends++) {
      Iterator<Rumor> rumors = bySends.get(sends).values().iterator();
      while (room > 0 && rumors.hasNext()) {
        Rumor rumor = rumors.next();
        room -= GossipCodec.size(rumor);
        if (room >= 0) {
          rumors.remove();
          taken.add(rumor);
          sendsOfTaken.add(sends + 1);
        }
      }
    }
    int maxSends = maxSends(members);
    for (int i = 0; i < taken.size(); i++) {
      if (sendsOfTaken.get(i) < maxSends) {
        sent(sendsOfTaken.get(i)).put(taken.get(i).run(), taken.get(i));
      }
    }
    return taken;
  }

  void check(IntPredicate isMember) {
    List<Integer> runs = bySends.stream().flatMap(rumors -> rumors.keySet().stream()).toList();
    Checks.that(
        runs.stream().distinct().count() == runs.size(),
        "at most one rumor about each member is pending");
    Checks.that(runs.stream().allMatch(isMember::test), "pending rumors are about members");
  }

  private Map<Integer, Rumor> sent(int times) {
    while (bySends.size() <= times) {
      bySends.add(new LinkedHashMap<>());
    }
    return bySends.get(times);
  }
}
