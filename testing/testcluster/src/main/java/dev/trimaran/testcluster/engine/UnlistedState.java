package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A cache's scripts and load leases. No command lists them, so they are taken from the requests.
 */
final class UnlistedState {

  /** The source of each script that may be cached, by its hash. */
  private final Map<String, ByteString> scripts = new ConcurrentHashMap<>();

  private final Set<CacheData.Key> leasedKeys = ConcurrentHashMap.newKeySet();

  /** Observes the requests of one connection. */
  final class Observer {
    private int database;

    void observe(Resp request) {
      List<String> words = request.words();
      switch (words.size() < 2 ? "" : words.getFirst().toUpperCase(Locale.ROOT)) {
        case "EVAL", "EVAL_RO" -> add(request.values().get(1));
        case "SCRIPT" -> {
          if (words.get(1).equalsIgnoreCase("LOAD")) {
            add(request.values().getLast());
          }
        }
        case "SELECT" -> {
          if (words.get(1).matches("[0-9]{1,9}")) {
            database = Integer.parseInt(words.get(1));
          }
        }
        case "GETLEASE" ->
            leasedKeys.add(
                new CacheData.Key(database, ByteString.copyFrom(request.values().get(1))));
        default -> {}
      }
    }

    private void add(byte[] source) {
      scripts.put(Digests.sha1Hex(source, 0, source.length), ByteString.copyFrom(source));
    }
  }

  Map<String, ByteString> cachedScripts(CachePipeline cache) throws IOException {
    Map<String, ByteString> cached = new HashMap<>();
    for (var script : scripts.entrySet()) {
      if (cache.call("SCRIPT", "EXISTS", script.getKey()).elements().contains(new Reply.Int(1))) {
        cached.put(script.getKey(), script.getValue());
      }
    }
    return cached;
  }

  void restoreScripts(CachePipeline cache, Map<String, ByteString> wanted, boolean isAtomic)
      throws IOException {
    List<List<?>> commands = new ArrayList<>();
    if (scripts.keySet().retainAll(wanted.keySet())) {
      commands.add(List.of("SCRIPT", "FLUSH"));
    }
    scripts.putAll(wanted);
    wanted.values().forEach(source -> commands.add(List.of("SCRIPT", "LOAD", source)));
    cache.callInOrder(commands, isAtomic);
  }

  /** Ends the leases on the keys that the restore of the data does not write. */
  void endLeases(CachePipeline cache, CacheData data) throws IOException {
    for (CacheData.Key key : leasedKeys) {
      leasedKeys.remove(key);
      if (!data.keys().containsKey(key)) {
        cache.call("SELECT", key.database());
        cache.call("DEL", key.name());
      }
    }
  }

  void clear() {
    scripts.clear();
    leasedKeys.clear();
  }
}
