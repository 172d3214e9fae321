package dev.trimaran.raft.core.model;

/**
 * The state of a running election timer.
 *
 * @param leftTicks the number of ticks until the timer expires, unless it is restarted first
 * @param timeoutTicks the number of ticks from the timer's last restart to its expiry
 */
public record TimerView(int leftTicks, int timeoutTicks) {}
