package dev.trimaran.spring;

import dev.trimaran.spring.GeneratedService.Methods;
import dev.trimaran.spring.ServiceInstance.Call;
import dev.trimaran.spring.ServiceInstance.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;

/**
 * Sends random calls to the instances of a {@link GeneratedService}. Spring's default cache records
 * which version each key must return, so a miss returns the same result as a hit.
 */
final class ServiceCalls {
  private static final int CALLS_PER_TYPE = 40;

  private record Entry(long version, ServiceInstance writer) {}

  private final CacheManager oracle = new ConcurrentMapCacheManager();
  private final Class<?> service;
  private final List<Methods> methods;

  /** For each kind, the replies to the reads that are hits in the default cache. */
  private final Map<String, List<Reply>> replies = new TreeMap<>();

  private final Map<String, String> faults = new TreeMap<>();

  ServiceCalls(Class<?> service, List<Methods> methods) {
    this.service = service;
    this.methods = methods;
  }

  /** Prints the share of hits, and returns the first fault of each kind of key or value. */
  List<String> play(String side, long seed, ServiceInstance... instances) throws Exception {
    var random = new Random(seed);
    for (int i = 0; i < CALLS_PER_TYPE * methods.size(); i++) {
      String action = random.nextInt(5) > 0 ? "get" : random.nextBoolean() ? "put" : "evict";
      run(
          new Call(action, random.nextInt(methods.size()), random.nextLong(), random.nextLong()),
          instances[random.nextInt(instances.length)]);
    }
    print(side + ", seed " + seed, replies.values().stream().flatMap(List::stream).toList());
    replies.forEach((kind, all) -> {
      if (kind.equals("everyday") || !all.stream().allMatch(new Reply(true, "")::equals)) {
        print("  " + kind, all);
      }
    });
    return faults.values().stream().map(fault -> side + ", " + fault).toList();
  }

  private void run(Call call, ServiceInstance instance) throws Exception {
    Methods called = methods.get(call.number());
    Cache cache = Objects.requireNonNull(oracle.getCache(called.cache()));
    Object key = List.of(call.number(), call.key(service));
    boolean isRead = call.action().equals("get");
    Entry entry = isRead ? cache.get(key, Entry.class) : null;
    long version = entry == null ? call.version() : entry.version;
    Reply reply = instance.run(new Call(call.action(), call.number(), call.keySeed(), version));
    String fault = reply.fault();
    if (isRead && reply.isHit() && entry == null) {
      fault = "a hit for an absent or evicted key";
    } else if (fault.isEmpty() && !reply.isHit() && mustHit(called, entry, instance)) {
      fault = "a miss instead of a hit";
    }
    if (!fault.isEmpty()) {
      faults.putIfAbsent(
          called.kind(), called.kind() + ", " + call.action() + call.number() + ": " + fault);
    }
    if (entry != null) {
      replies.computeIfAbsent(called.kind(), kind -> new ArrayList<>()).add(reply);
    }
    if (call.action().equals("evict")) {
      if (called.evictsAll()) {
        cache.clear();
      } else {
        cache.evict(key);
      }
    } else if (entry == null) {
      cache.put(key, new Entry(version, instance));
    }
  }

  private static boolean mustHit(Methods called, @Nullable Entry entry, ServiceInstance reader) {
    return entry != null
        && switch (called.hits()) {
          case EVERYWHERE -> true;
          case ON_WRITER -> entry.writer == reader;
          case OPTIONAL -> false;
        };
  }

  private static void print(String title, List<Reply> replies) {
    System.out.printf(
        "%s: %d of the default cache's %d hits, %d wrong%n",
        title,
        replies.stream().filter(Reply::isHit).count(),
        replies.size(),
        replies.stream().filter(reply -> !reply.fault().isEmpty()).count());
  }
}
