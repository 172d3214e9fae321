package dev.trimaran.apichaos.history;

import java.time.Duration;
import java.util.List;

/** The names and settings on which the applications and the checkers agree. */
public final class Fixture {

  /** The map that is checked for linearizability, and watched. */
  public static final String REGISTERS = "registers";

  /** The last key that is written to {@link #REGISTERS}. Every watch must reach it. */
  public static final String END = "end";

  /** The map that receives fenced writes. A key is the name of a lock, and a value is a token. */
  public static final String TOKENS = "tokens";

  /** The lock for which all applications compete, and which they hold only briefly. */
  public static final String SHARED_LOCK = "shared";

  /** The prefix of the cache keys that are read at {@code ONE} instead of {@code QUORUM}. */
  public static final String READ_ONE = "one/";

  public static final List<String> APPLICATIONS = List.of("a1", "a2", "a3");
  public static final Duration SESSION_TTL = Duration.ofSeconds(3);

  /** The near cache's maximum age. With quorum reads, it is also the bound on staleness. */
  public static final Duration MAX_AGE = Duration.ofMillis(500);

  private Fixture() {}

  /** Returns the prefix of a map's keys in the key-value store. */
  public static String mapPrefix(String map) {
    return "trimaran/maps/" + map + "/";
  }
}
