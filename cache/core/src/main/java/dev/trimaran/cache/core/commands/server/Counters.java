package dev.trimaran.cache.core.commands.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Statistics of the engine since its start, or since {@code CONFIG RESETSTAT}. */
public final class Counters {

  private static final int MAX_ERROR_CODES = 128;
  private static final int MAX_ERROR_CODE_LENGTH = 128;

  private final Map<String, Long> errors = new TreeMap<>();
  private final ExpiryLagHistogram lags = new ExpiryLagHistogram();
  private final Map<String, LongSupplier> extraFields = new LinkedHashMap<>();
  private final Map<String, Supplier<Map<String, String>>> sections = new TreeMap<>();
  private final List<Runnable> resets = new ArrayList<>();
  private NodeTotals otherNodes = NodeTotals.NONE;
  private long commands;
  private long errorCount;

  public void countCommand() {
    commands++;
  }

  public void countCommands(long count) {
    commands += count;
  }

  /** Counts an error reply under its error code, which is the first word of the text. */
  public void countError(String text) {
    errorCount++;
    int end = text.indexOf(' ');
    String prefix =
        text.substring(0, Math.min(end < 0 ? text.length() : end, MAX_ERROR_CODE_LENGTH));
    if (errors.size() < MAX_ERROR_CODES || errors.containsKey(prefix)) {
      errors.merge(prefix, 1L, Long::sum);
    }
  }

  /** Records that a key was removed {@code lateMs} milliseconds after its expiry time. */
  public void recordExpiryLag(long lateMs) {
    lags.add(lateMs);
  }

  /**
   * Returns the given percentile of the expiry lag, in milliseconds. The lag is the time between a
   * key's expiry and its removal.
   */
  public long expiryLag(double percent) {
    return lags.percentile(percent);
  }

  /** Returns the maximum expiry lag, in milliseconds. */
  public long maxExpiryLag() {
    return lags.maxLag();
  }

  /** Adds a field from another component to the {@code trimaran} section of {@code INFO}. */
  public void addInfoField(String field, LongSupplier source) {
    extraFields.put(field, source);
  }

  /** Adds an {@code INFO} section whose fields and values another component supplies. */
  public void addInfoSection(String name, Supplier<Map<String, String>> lines) {
    sections.put(name, lines);
  }

  /** Returns the sections added by other components, by name. */
  Map<String, Supplier<Map<String, String>>> sections() {
    return sections;
  }

  /** Runs a request during which {@code INFO} adds the totals of other nodes to its own. */
  public void withOtherNodes(NodeTotals totals, Runnable request) {
    otherNodes = totals;
    request.run();
    otherNodes = NodeTotals.NONE;
  }

  NodeTotals otherNodes() {
    return otherNodes;
  }

  /** Adds an action to run on each {@link #reset}. */
  public void onReset(Runnable action) {
    resets.add(action);
  }

  /** Returns the fields added by other components, in registration order. */
  Map<String, LongSupplier> extraFields() {
    return extraFields;
  }

  public long commands() {
    return commands;
  }

  public long errorCount() {
    return errorCount;
  }

  public Map<String, Long> errors() {
    return Map.copyOf(errors);
  }

  public void reset() {
    commands = 0;
    errorCount = 0;
    errors.clear();
    lags.clear();
    resets.forEach(Runnable::run);
  }
}
