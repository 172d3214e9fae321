package dev.trimaran.simulation;

import dev.trimaran.base.port.Randomness;

/**
 * The kinds of faults that are enabled in one simulation run, chosen at random for each seed. This
 * technique is called swarm testing (Groce et al., "Swarm Testing", 2012). Faults can mask one
 * another, so a run with only some kinds enabled reaches states that a run with all kinds would
 * miss.
 *
 * @param link the settings of every link
 * @param disk the settings of every disk
 * @param crashes whether nodes crash and restart
 * @param pauses whether nodes are paused
 * @param cuts whether links are blocked in both directions
 * @param oneWayCuts whether links are blocked in one direction
 * @param clockDrift the maximum error of a clock's rate, such as 0.01 for one percent, or 0 for no
 *     drift
 */
public record Swarm(
    LinkSettings link,
    DiskSettings disk,
    boolean crashes,
    boolean pauses,
    boolean cuts,
    boolean oneWayCuts,
    double clockDrift) {

  /**
   * Returns a random combination in which each kind of fault is enabled with probability one half.
   */
  public static Swarm draw(Randomness random) {
    LinkSettings link =
        LinkSettings.CALM
            .withLoss(flipCoin(random) ? random.nextDouble() * 0.1 : 0)
            .withDuplication(flipCoin(random) ? random.nextDouble() * 0.1 : 0)
            .withReordering(flipCoin(random) ? random.nextDouble() : 0);
    if (flipCoin(random)) {
      link = link.withDelay(100_000, 1_000_000 + random.nextInt(50_000_000));
    }
    DiskSettings disk =
        DiskSettings.HEALTHY.withSurvival(flipCoin(random) ? random.nextDouble() : 0);
    if (flipCoin(random)) {
      disk = disk.slower(2 + random.nextInt(20));
    }
    double drift = flipCoin(random) ? random.nextDouble() * 0.05 : 0;
    return new Swarm(
        link, disk, flipCoin(random), flipCoin(random), flipCoin(random), flipCoin(random), drift);
  }

  private static boolean flipCoin(Randomness random) {
    return random.nextInt(2) == 0;
  }
}
