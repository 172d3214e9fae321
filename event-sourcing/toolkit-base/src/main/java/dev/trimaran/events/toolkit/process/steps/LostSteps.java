package dev.trimaran.events.toolkit.process.steps;

/**
 * The worker must reload its checkpoint, because another holder has taken the lease, or because
 * steps, commands or the input have been lost or erased.
 */
public final class LostSteps extends RuntimeException {
  private static final long serialVersionUID = 1;
}
