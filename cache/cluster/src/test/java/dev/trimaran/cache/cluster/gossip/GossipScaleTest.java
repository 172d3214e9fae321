package dev.trimaran.cache.cluster.gossip;

import static dev.trimaran.cache.cluster.gossip.Gossip.Health.DEAD;
import static dev.trimaran.cache.cluster.gossip.Gossip.Health.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the cost of the protocol and how fast it detects a crash, in virtual time. {@code
 * -Dgossip.members=1000} measures a larger cluster for longer, and prints a row for each loss rate.
 *
 * <p>Each member has 64 bytes of metadata that change every second. Byte counts exclude the
 * overhead of the transport. Members crash silently, one after another, and no connection is
 * refused.
 */
class GossipScaleTest {

  private static final boolean PRINTS = System.getProperty("gossip.members") != null;
  private static final int MEMBERS = Integer.getInteger("gossip.members", 50);
  private static final int DEATHS = PRINTS ? 5 : 1;

  /** The long measurement spans one whole interval of push-pull. */
  private static final long SECONDS = PRINTS ? GossipTimes.LAN.pushPullAfterMs(MEMBERS) / 1000 : 30;

  private final SimulatedGossip cluster = new SimulatedGossip(MEMBERS, 1);

  /** The running members that some member considered dead at the end of any second. */
  private final BitSet falselyDead = new BitSet();

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 30})
  @Tag("slow")
  void aCrashIsDetectedAndPacketLossCausesNoFalsePositives(int lossPercent) {
    cluster.loss = lossPercent / 100.0;
    runSeconds(30);
    long bytes = -total(GossipStats::bytesSent);
    long messages = -total(GossipStats::messagesSent);
    long suspicions = -total(GossipStats::suspicions);
    runSeconds(SECONDS);
    bytes += total(GossipStats::bytesSent);
    messages += total(GossipStats::messagesSent);
    suspicions += total(GossipStats::suspicions);

    long[][] times = new long[3][DEATHS];
    for (int victim = 0; victim < DEATHS; victim++) {
      long[] ms = kill(victim);
      for (int i = 0; i < ms.length; i++) {
        times[i][victim] = ms[i];
      }
    }
    if (PRINTS) {
      System.out.printf(
          Locale.ROOT,
          "%d members, %d %% loss: each sends %d bytes and %.1f messages a second; in %d s %d false"
              + " suspicions, %d falsely dead; seconds to first suspicion %s, first verdict %s, all"
              + " know %s%n",
          MEMBERS,
          lossPercent,
          bytes / SECONDS / MEMBERS,
          (double) messages / SECONDS / MEMBERS,
          SECONDS,
          suspicions,
          falselyDead.cardinality(),
          medianAndWorst(times[0]),
          medianAndWorst(times[1]),
          medianAndWorst(times[2]));
    }
    if (lossPercent == 0) {
      assertThat(suspicions).isZero();
      assertThat(bytes / SECONDS / MEMBERS).isLessThan(1_500);
    }
    if (lossPercent <= 5) {
      assertThat(falselyDead.cardinality()).isZero();
      assertThat(Arrays.stream(times[2])).allMatch(ms -> ms < 30_000);
    }
  }

  /**
   * The times from a crash to the first suspicion, and until the first and the last member declare
   * it dead.
   */
  private long[] kill(int victim) {
    cluster.stopped.add(victim);
    long first =
        cluster.runUntil("a suspicion", 120_000, () -> cluster.seeing(victim, SUSPECT) > 0);
    long verdict = cluster.runUntil("a verdict", 120_000, () -> cluster.seeing(victim, DEAD) > 0);
    long all = cluster.runUntil("all know", 120_000, () -> cluster.allSee(victim, DEAD));
    return new long[] {first, first + verdict, first + verdict + all};
  }

  private void runSeconds(long seconds) {
    for (long second = 0; second < seconds; second++) {
      byte[] facts = ByteBuffer.allocate(Gossip.MAX_METADATA_BYTES).putLong(cluster.nowMs).array();
      cluster.running().forEach(run -> cluster.member(run).facts(facts));
      cluster.run(1_000);
      for (int observer = 0; observer < MEMBERS; observer++) {
        for (int run = 0; run < MEMBERS; run++) {
          if (cluster.member(observer).health(run) == DEAD) {
            falselyDead.set(run);
          }
        }
      }
    }
  }

  private long total(ToLongFunction<GossipStats> counter) {
    return cluster.running().mapToObj(run -> cluster.member(run).stats()).mapToLong(counter).sum();
  }

  private static String medianAndWorst(long[] ms) {
    long[] sorted = Arrays.stream(ms).sorted().toArray();
    return String.format(
        Locale.ROOT, "%.1f (worst %.1f)", sorted[ms.length / 2] / 1e3, sorted[ms.length - 1] / 1e3);
  }
}
