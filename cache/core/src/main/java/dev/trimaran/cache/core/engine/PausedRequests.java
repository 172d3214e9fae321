package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.script.Libraries;
import dev.trimaran.cache.core.commands.script.ScriptCache;
import dev.trimaran.cache.core.commands.script.ScriptCommands;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Timeout;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The requests that {@code CLIENT PAUSE} has postponed, in order of arrival. */
final class PausedRequests {

  private final Map<Client, Arguments> postponed = new LinkedHashMap<>();
  private final ScriptCache scripts;
  private final Libraries libraries;
  private long untilMs;
  private boolean writesOnly;

  PausedRequests(ScriptCache scripts, Libraries libraries) {
    this.scripts = scripts;
    this.libraries = libraries;
  }

  /**
   * Starts or extends a pause. If a pause is already active, the combined pause ends at the later
   * of the two end times, and is limited to writes only if both pauses are.
   */
  void pause(long until, boolean writes, long nowMs) {
    boolean wasActive = untilMs > nowMs;
    writesOnly = writes && (!wasActive || writesOnly);
    untilMs = wasActive ? Math.max(untilMs, until) : until;
  }

  void end() {
    untilMs = 0;
  }

  /** Moves the end of the pause by {@code ms}. */
  void shift(long ms) {
    if (untilMs > 0) {
      untilMs = Timeout.shifted(untilMs, ms);
    }
  }

  boolean isActive(long nowMs) {
    return untilMs > nowMs;
  }

  /** Returns whether a request must wait for the end of the pause. */
  boolean shouldPostpone(Client client, CommandSpec spec, Arguments request, long nowMs) {
    if (!isActive(nowMs)) {
      return false;
    }
    if (!writesOnly || mayWrite(spec, request)) {
      return true;
    }
    return spec.name().equals("exec")
        && client.queue.stream().anyMatch(queued -> mayWrite(queued.spec(), queued.request()));
  }

  private boolean mayWrite(CommandSpec spec, Arguments request) {
    if (spec.runsScript()) {
      return !spec.is(Flag.READONLY)
          && !ScriptCommands.declaresNoWrites(spec, request, scripts, libraries);
    }
    return spec.is(Flag.WRITE) || CommandChecks.mayReplicate(spec);
  }

  void postpone(Client client, Arguments request) {
    client.session.checkRetain(heapBytes(request));
    client.session.retain(heapBytes(request));
    client.postponed = true;
    postponed.put(client, request.detached());
  }

  private static long heapBytes(Arguments request) {
    return ClientBudget.arrayBytes(Client.bytes(request));
  }

  void remove(Client client) {
    postponed.remove(client);
  }

  /** Removes and returns the postponed requests if the pause has ended. */
  List<Map.Entry<Client, Arguments>> takeReady(long nowMs) {
    if (postponed.isEmpty() || untilMs > nowMs) {
      return List.of();
    }
    List<Map.Entry<Client, Arguments>> taken = new ArrayList<>(postponed.entrySet());
    postponed.clear();
    taken.forEach(each -> each.getKey().session.retain(-heapBytes(each.getValue())));
    return taken;
  }

  /**
   * Returns the end time of the pause if the pause is active or requests are still postponed.
   * Otherwise returns {@link Keyspace#NO_EXPIRY}.
   */
  long nextDeadline(boolean active) {
    return postponed.isEmpty() && !active ? Keyspace.NO_EXPIRY : untilMs;
  }
}
