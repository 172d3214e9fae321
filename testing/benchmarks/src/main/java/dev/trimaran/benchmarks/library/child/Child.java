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
 * The main class of a child JVM. Each input line, {@code concurrency rampMillis windowMillis},
 * requests a measurement. The reply is {@code <reply perSecond p50Ms p99Ms>}.
 */
public final class Child {

  /** Matches a reply. The first reply only signals that the library is ready. */
  public static final Pattern REPLY = Pattern.compile("<reply (.*)>");

  /** The load, which determines the form of the adapter. */
  public enum Kind {
    /** The constructor takes a map of entries and their TTL. The function returns a key's value. */
    CACHE,
    /**
     * The constructor takes a directory and three ports, and returns when a leader is elected. The
     * function proposes a command, and returns a future.
     */
    RAFT
  }

  /** Runs one measurement, and returns the content of the reply. */
  interface Load {
    String run(int concurrency, Duration ramp, Duration window) throws InterruptedException;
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
          case CACHE -> new Hits(adapter);
          case RAFT -> new Proposals(adapter, Path.of(args[2]), ports);
        };
    System.out.println("<reply ready>");
    var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      int[] numbers = Stream.of(line.split(" ")).mapToInt(Integer::parseInt).toArray();
      String result =
          load.run(numbers[0], Duration.ofMillis(numbers[1]), Duration.ofMillis(numbers[2]));
      System.out.println("<reply " + result + ">");
    }
    Runtime.getRuntime().halt(0);
  }
}
