package dev.trimaran.operations.importer.redis;

import dev.trimaran.operations.connection.cache.InfoFields;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads all data of a server with ordinary commands, independently of {@code DUMP}. */
final class Contents {

  private Contents() {}

  /** Describes each key and function library. Leaves the client with database 0 selected. */
  static Map<String, String> of(Client client) {
    Map<String, String> contents = new TreeMap<>();
    boolean hasFieldTtls = client.has("hpexpiretime");
    for (String database : InfoFields.of(client.run("INFO keyspace").toString()).keySet()) {
      client.call("SELECT", database.substring("db".length()));
      List<String> keys = client.list("KEYS", "*").stream().map(Object::toString).toList();
      Map<String, Object> types = client.callForEach("TYPE", keys);
      Map<String, Object> expiryTimes = client.callForEach("PEXPIRETIME", keys);
      Map<String, Object> values =
          client.callForEach(
              "GET", keys.stream().filter(key -> "string".equals(types.get(key))).toList());
      for (String key : keys) {
        String type = String.valueOf(types.get(key));
        Object value =
            values.computeIfAbsent(key, _ -> collection(client, key, type, hasFieldTtls));
        contents.put(database + " " + key, type + " " + value + " expires " + expiryTimes.get(key));
      }
    }
    client.run("SELECT 0");
    for (Object library : client.list("FUNCTION", "LIST", "WITHCODE")) {
      Map<String, Object> fields = pairs(library);
      contents.put("library " + fields.get("library_name"), "" + fields.get("library_code"));
    }
    return contents;
  }

  private static Object collection(Client client, String key, String type, boolean hasFieldTtls) {
    return switch (type) {
      case "list" -> client.call("LRANGE", key, "0", "-1");
      case "set" -> new TreeSet<Object>(client.list("SMEMBERS", key));
      case "zset" -> sortedSet(client, key);
      case "hash" -> hash(client, key, hasFieldTtls);
      case "stream" -> stream(client, key);
      default -> "unsupported";
    };
  }

  /** Parses the scores, because the servers print them with different numbers of digits. */
  private static Object sortedSet(Client client, String key) {
    Map<String, Object> scores = pairs(client.call("ZRANGE", key, "0", "-1", "WITHSCORES"));
    scores.replaceAll((_, score) -> Double.valueOf(score.toString().replace("inf", "Infinity")));
    return scores;
  }

  private static Object hash(Client client, String key, boolean hasFieldTtls) {
    Map<String, Object> fields = pairs(client.call("HGETALL", key));
    fields.replaceAll((field, value) ->
        List.of(
            value,
            hasFieldTtls ? client.call("HPEXPIRETIME", key, "FIELDS", "1", field) : List.of(-1)));
    return fields;
  }

  private static Object stream(Client client, String key) {
    Map<String, Object> info = pairs(client.call("XINFO", "STREAM", key, "FULL", "COUNT", "0"));
    info.keySet()
        .retainAll(Set.of("last-generated-id", "max-deleted-entry-id", "entries-added", "entries"));
    for (Object element : client.list("XINFO", "GROUPS", key)) {
      Map<String, Object> group = pairs(element);
      String name = String.valueOf(group.get("name"));
      group.remove("lag");
      for (Object pending : client.list("XPENDING", key, name, "-", "+", "1000000")) {
        List<?> fields = (List<?>) pending;
        group.put("pending " + fields.get(0), fields.get(1) + " " + fields.get(3));
      }
      for (Object consumer : client.list("XINFO", "CONSUMERS", key, name)) {
        group.put("consumer " + pairs(consumer).get("name"), "");
      }
      info.put("group " + name, group);
    }
    return info;
  }

  private static Map<String, Object> pairs(Object reply) {
    List<?> list = (List<?>) reply;
    Map<String, Object> pairs = new TreeMap<>();
    for (int i = 0; i < list.size(); i += 2) {
      pairs.put(list.get(i).toString(), list.get(i + 1));
    }
    return pairs;
  }
}
