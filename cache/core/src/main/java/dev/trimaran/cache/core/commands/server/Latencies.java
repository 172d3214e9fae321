package dev.trimaran.cache.core.commands.server;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * The latency monitor ({@code LATENCY}), which records latency spikes by event type, with at most
 * one sample per second.
 */
public final class Latencies {

  private static final int MAX_SAMPLES = 160;

  /** One latency spike: its time in seconds since the epoch, and its duration in milliseconds. */
  record Sample(long atSeconds, long ms) {}

  /** The latency spikes of one event type. */
  static final class History {
    final Deque<Sample> samples = new ArrayDeque<>();
    long maxMs;
  }

  private final Map<String, History> byEvent = new TreeMap<>();
  private long thresholdMs;

  /** Sets the minimum duration in milliseconds of a recorded spike. 0 disables the monitor. */
  public void threshold(long ms) {
    thresholdMs = ms;
  }

  boolean isEnabled() {
    return thresholdMs > 0;
  }

  /** Records a duration if it reaches the threshold. */
  public void addSample(String event, long micros, long nowMs) {
    long ms = micros / 1000;
    if (thresholdMs == 0 || ms < thresholdMs) {
      return;
    }
    History history = byEvent.computeIfAbsent(event, _ -> new History());
    history.maxMs = Math.max(history.maxMs, ms);
    Sample last = history.samples.peekLast();
    long second = nowMs / 1000;
    if (last != null && last.atSeconds == second) {
      history.samples.removeLast();
      history.samples.addLast(new Sample(second, Math.max(ms, last.ms)));
    } else {
      history.samples.addLast(new Sample(second, ms));
    }
    if (history.samples.size() > MAX_SAMPLES) {
      history.samples.removeFirst();
    }
  }

  Map<String, History> all() {
    return byEvent;
  }
}
