package dev.trimaran.cache.core.commands.spec;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The ACL categories of commands, assigned as in Redis. */
public final class Categories {

  /** All categories, in the order of Redis's {@code ACL CAT}. */
  public static final List<String> ALL =
      List.of(
          "keyspace",
          "read",
          "write",
          "set",
          "sortedset",
          "list",
          "hash",
          "string",
          "bitmap",
          "hyperloglog",
          "geo",
          "stream",
          "pubsub",
          "admin",
          "fast",
          "slow",
          "blocking",
          "dangerous",
          "connection",
          "transaction",
          "scripting");

  private static final Set<String> DANGEROUS =
      Set.of("keys", "flushall", "flushdb", "info", "sort", "sort_ro", "restore", "swapdb");
  private static final Set<String> DATABASE_WIDE =
      Set.of("dbsize", "flushall", "flushdb", "swapdb");
  private static final Set<String> CONNECTION =
      Set.of("command", "wait", "waitaof", "asking", "readonly", "readwrite");
  private static final Set<String> ADMINISTRATION = Set.of("lastsave", "role");
  private static final Set<String> SORTING = Set.of("sort", "sort_ro");

  private Categories() {}

  /** Returns the categories of a command. */
  public static Set<String> of(CommandSpec spec) {
    Set<String> categories = new LinkedHashSet<>();
    String container = spec.name().split("\\|", 2)[0];
    if (spec.is(Flag.WRITE)) {
      categories.add("write");
    } else if (spec.is(Flag.READONLY) && spec.group() != Group.SCRIPTING) {
      categories.add("read");
    }
    String group = group(spec.group());
    if (SORTING.contains(container)) {
      categories.addAll(List.of("set", "sortedset", "list"));
    } else if (!group.isEmpty()
        && !(CONNECTION.contains(container) || (group.equals("pubsub") && !spec.is(Flag.PUBSUB)))) {
      categories.add(group);
    }
    if (DATABASE_WIDE.contains(container)) {
      categories.add("keyspace");
    }
    if (CONNECTION.contains(container)) {
      categories.add("connection");
    }
    boolean isAdmin = spec.is(Flag.ADMIN) || ADMINISTRATION.contains(container);
    if (isAdmin) {
      categories.add("admin");
    }
    if (isAdmin || DANGEROUS.contains(container)) {
      categories.add("dangerous");
    }
    if (spec.is(Flag.BLOCKING)) {
      categories.add("blocking");
    }
    categories.add(spec.is(Flag.FAST) ? "fast" : "slow");
    return categories;
  }

  private static String group(Group group) {
    return switch (group) {
      case GENERIC -> "keyspace";
      case STRING -> "string";
      case LIST -> "list";
      case SET -> "set";
      case SORTED_SET -> "sortedset";
      case HASH -> "hash";
      case PUBSUB -> "pubsub";
      case TRANSACTIONS -> "transaction";
      case CONNECTION -> "connection";
      case SCRIPTING -> "scripting";
      case HYPERLOGLOG -> "hyperloglog";
      case BITMAP -> "bitmap";
      case STREAM -> "stream";
      case GEO -> "geo";
      case SERVER, CLUSTER -> "";
    };
  }
}
