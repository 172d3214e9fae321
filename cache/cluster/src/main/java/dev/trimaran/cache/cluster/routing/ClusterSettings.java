package dev.trimaran.cache.cluster.routing;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.settings.LocalSettings;
import dev.trimaran.cache.cluster.settings.Setting;
import dev.trimaran.cache.cluster.settings.SettingsMessage;
import dev.trimaran.cache.cluster.settings.SharedParameters;
import dev.trimaran.cache.cluster.settings.SharedScripts;
import dev.trimaran.cache.cluster.settings.StoredSettings;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.EngineAccess;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives this node the cluster's users, libraries, parameters and scripts, and holds back its
 * clients' requests until it has them.
 *
 * <pre>
 * JOINING --admitted--> CATCHING_UP --configuration recorded, peers heard--> SYNCHRONIZED
 * </pre>
 *
 * <p>A node is admitted by a table that contains its own join, and therefore every user and
 * password that was acknowledged before the node started. Parameters and scripts come from the
 * other nodes.
 */
final class ClusterSettings {

  private enum State {
    JOINING,
    CATCHING_UP,
    SYNCHRONIZED
  }

  /** How many failure timeouts to wait for the settings of a node that is reachable but busy. */
  private static final int MAX_CATCH_UP_TIMEOUTS = 2;

  private record Question(Peer from, SettingsMessage.Confirm confirm) {}

  private final Router router;
  private final Peers peers;
  private final Notices notices;
  private final EngineAccess access;
  private final SharedParameters parameters;
  private final SharedScripts scripts;
  private final SettingsExchange exchange;
  private final SettingsCommands commands;

  /** The peers that have sent all their settings while this node was starting. */
  private final Set<Peer> heard = new HashSet<>();

  /** Confirmations that wait for a newer table. */
  private final List<Question> questions = new ArrayList<>();

  private State state = State.JOINING;

  /** Null exactly while {@code JOINING}. */
  private @Nullable LocalSettings local;

  private OwnershipTable applied = OwnershipTable.EMPTY;

  /** The latest time of any known change. A new change is later, even if the clocks differ. */
  private long latestMs;

  private long admittedMs;
  private long proposedMs;

  ClusterSettings(Router router, Notices notices) {
    this.router = router;
    this.notices = notices;
    peers = router.peers;
    access = new EngineAccess(router.engine);
    parameters = new SharedParameters(router.engine, notices);
    scripts = new SharedScripts(router.routed);
    exchange = new SettingsExchange(peers, parameters, scripts);
    commands = new SettingsCommands(router, this);
  }

  SettingsCommands commands() {
    return commands;
  }

  SettingsExchange exchange() {
    return exchange;
  }

  SharedParameters parameters() {
    return parameters;
  }

  SharedScripts scripts() {
    return scripts;
  }

  LocalSettings local() {
    return requireNonNull(local);
  }

  boolean isSynchronized() {
    return state == State.SYNCHRONIZED;
  }

  /** Returns whether a client's request must wait because this node is still starting. */
  boolean holdsBack(Session session, CommandSpec spec, Arguments request) {
    return state != State.SYNCHRONIZED
        && !StartupCommands.allows(session, spec, request, access)
        && !peers.rules().has(ClusterBug.SERVES_BEFORE_USERS_ARE_KNOWN);
  }

  long nextTime() {
    latestMs = Math.max(peers.wallMs(), latestMs + 1);
    return latestMs;
  }

  /** Called for each new table once this node has been admitted. */
  void tableChanged() {
    OwnershipTable table = peers.table();
    if (state == State.JOINING) {
      local = new LocalSettings(peers.self().node(), router.engine, parameters, notices, stored());
      state = State.CATCHING_UP;
      admittedMs = peers.now();
      update();
    } else if (table.definitions().number() != applied.definitions().number()
        || !table.nodes().keySet().equals(applied.nodes().keySet())) {
      update();
    }
    tick();
  }

  private StoredSettings stored() {
    return new StoredSettings(peers.table().definitions().value(), peers.table().nodes().keySet());
  }

  private void update() {
    applied = peers.table();
    StoredSettings stored = stored();
    latestMs = Math.max(latestMs, stored.latestMs());
    if (state == State.CATCHING_UP
        && !peers.rules().has(ClusterBug.SERVES_BEFORE_USERS_ARE_KNOWN)) {
      Map<String, Set<String>> before = access.passwords();
      local().update(stored, nextTime());
      access.reauthenticate(before);
    } else {
      local().update(stored, nextTime());
    }
    router.units.commit(); // A lower memory limit may have evicted keys.
    proposeUnrecorded();
    questions.removeIf(this::answer);
  }

  private void proposeUnrecorded() {
    proposedMs = peers.now();
    if (!local().unrecorded().isEmpty()) {
      router.edits.propose(local().unrecorded());
    }
  }

  void tick() {
    exchange.tick();
    if (state != State.JOINING && peers.now() - proposedMs >= peers.rules().heartbeatMs()) {
      proposeUnrecorded();
    }
    finishCatchingUp();
    check();
  }

  private void finishCatchingUp() {
    if (state != State.CATCHING_UP) {
      return;
    }
    long waitedMs = peers.now() - admittedMs;
    boolean isWaiting = !local().unrecorded().isEmpty();
    for (Peer peer : exchange.reachable()) {
      if (!heard.contains(peer) && waitedMs < MAX_CATCH_UP_TIMEOUTS * peers.rules().timeoutMs()) {
        peer.need();
        isWaiting = true;
      }
    }
    if (!isWaiting) {
      state = State.SYNCHRONIZED;
      heard.clear();
    }
  }

  void reset(Peer peer) {
    exchange.reset(peer);
    questions.removeIf(question -> question.from().equals(peer));
  }

  /** Handles a {@link ClientMessageKind#BROADCAST}: a change of a parameter or of the scripts. */
  void receivedChange(WireReader message) {
    long timeMs = message.number();
    Arguments request = new Arguments();
    message.request(request);
    latestMs = Math.max(latestMs, timeMs);
    if (request.text(0).equalsIgnoreCase("script")) {
      scripts.apply(timeMs, request);
      return;
    }
    String name = request.text(2).toLowerCase(Locale.ROOT);
    parameters.offer(name, new Setting(timeMs, request.text(3)));
    if (state != State.JOINING) {
      local().applyParameters();
      router.units.commit();
    }
  }

  void received(Peer from, SettingsMessage message) {
    switch (message) {
      case SettingsMessage.AllSent() -> {
        if (state != State.SYNCHRONIZED) {
          heard.add(from);
          finishCatchingUp();
        }
      }
      case SettingsMessage.Confirm confirm -> {
        Question question = new Question(from, confirm);
        if (!answer(question)) {
          questions.add(question);
        }
      }
      case SettingsMessage.Confirmed confirmed -> exchange.confirmed(from, confirmed);
    }
  }

  /**
   * Returns false if the question needs a newer table. A node that is still joining confirms at
   * once, because it applies everything before it serves a request.
   */
  private boolean answer(Question question) {
    SettingsMessage.Confirm confirm = question.confirm();
    if (state != State.JOINING && applied.definitions().number() < confirm.definitions()) {
      return false;
    }
    String error = state == State.JOINING ? "" : carryOut(confirm);
    router.units.commit();
    SettingsExchange.send(question.from(), new SettingsMessage.Confirmed(confirm.id(), error));
    return true;
  }

  /** Runs the command of a confirmation, and returns the first error or an empty string. */
  private String carryOut(SettingsMessage.Confirm confirm) {
    for (String subject : confirm.subjects()) {
      String failure =
          parameters.failure(subject) + scripts.failure(subject) + local().failure(subject);
      if (!failure.isEmpty()) {
        return failure;
      }
    }
    try {
      if (!confirm.command().isEmpty()) {
        access.run(Arguments.of(confirm.command().split(" ")));
      }
      return "";
    } catch (CommandException e) {
      return e.text();
    }
  }

  private void check() {
    Checks.that(
        (local == null) == (state == State.JOINING), "only an admitted node applies the table");
    Checks.that(
        questions.isEmpty() || state != State.JOINING, "a joining node confirms changes at once");
  }
}
