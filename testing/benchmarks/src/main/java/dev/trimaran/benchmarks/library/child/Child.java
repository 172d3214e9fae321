package dev.trimaran.benchmarks.library.child;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The main class of a child JVM. The input line {@code concurrency rampMillis windowMillis}
 * requests a measurement. The reply is {@code <reply perSecond p50Ms p99Ms>}. A single word is a
 * request that the load defines.
 */
public final class Child {

  /** Matches a reply. The first reply only signals that the library is ready. */
  public static final Pattern REPLY = Pattern.compile("<reply (.*)>");

  /** The load, which determines the form of the adapter. */
  public enum Kind {
    /**
     * The constructor takes a map of entries and their TTL. The adapter has the public methods of
     * {@link TrimaranCache}.
     */
    CACHE(0),
    /**
     * The constructor takes a directory and three ports, and returns when a leader is elected. The
     * function proposes a command, and returns a future.
     */
    RAFT(3),
    /**
     * The constructor takes a directory and ports, and starts three members. The adapter has the
     * public methods of {@link TrimaranApi}, or only its method {@code lock}.
     */
    API(9),
    /**
     * The constructor starts a Spring application. The function takes {@code record} or {@code
     * list}, clears the caches, and returns a predicate. The predicate calls the cached method with
     * a key, and returns whether the call was a hit.
     */
    SPRING(0);

    private final int ports;

    Kind(int ports) {
      this.ports = ports;
    }

    /** Returns the number of free ports that the adapter receives. */
    public int ports() {
      return ports;
    }
  }

  /** Runs one measurement, and returns the content of the reply. */
  interface Load {
    String run(int concurrency, Duration ramp, Duration window) throws Exception;

    /** Handles a request other than a measurement. */
    default String answer(String request) throws Exception {
      throw new IllegalArgumentException("unknown request " + request);
    }
  }

  private Child() {}

  /** Takes the kind, the adapter's class name, a directory and the ports. */
  public static void main(String[] args) throws Exception {
    // The libraries' threads would otherwise keep the JVM alive after a failure.
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    Class<?> adapter = Class.forName(args[1]);
    List<Integer> ports = Stream.of(args).skip(3).map(Integer::valueOf).toList();
    Load load =
        switch (Kind.valueOf(args[0])) {
          case CACHE -> new CacheOperations(adapter);
          case RAFT -> new Proposals(adapter, Path.of(args[2]), ports);
          case SPRING -> new CachedCalls(adapter);
          case API ->
              new ApiCalls(
                  adapter
                      .getConstructor(Path.class, List.class)
                      .newInstance(Path.of(args[2]), ports));
        };
    System.out.println("<reply ready>");
    var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      String result = line.contains(" ") ? measure(load, line) : load.answer(line);
      System.out.println("<reply " + result + ">");
    }
    Runtime.getRuntime().halt(0);
  }

  private static String measure(Load load, String request) throws Exception {
    int[] numbers = Stream.of(request.split(" ")).mapToInt(Integer::parseInt).toArray();
    return load.run(numbers[0], Duration.ofMillis(numbers[1]), Duration.ofMillis(numbers[2]));
  }
}
