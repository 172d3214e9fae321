package dev.trimaran.server.agreement;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.hosting.Release;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.PeerAnswers;
import dev.trimaran.server.identity.PeerAnswers.Answer;
import dev.trimaran.server.identity.Profile;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other nodes for their profiles, and acts on {@link SettingCheck} and {@link SplitCheck}.
 * This class is thread-safe.
 */
public final class Agreement implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** The pause between two rounds while this node lacks a quorum or knows of a conflict. */
  private static final long INTERVAL_MS = 500;

  private static final long IDLE_INTERVAL_MS = 2_000;

  /**
   * How many rounds a majority gives an outvoted voter to stop. That voter may have started its
   * roles, and could write as soon as this node gives it a quorum.
   */
  private static final int GRACE_ROUNDS = 6;

  private final ServerConfig config;
  private final ServerTls tls;
  private final Supplier<NodeIdentity> identity;
  private final List<SharedSetting> settings;
  private final boolean isNew;
  private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> rejected = new CompletableFuture<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long servingSinceMs = Profile.NOT_SERVING;
  private volatile @Nullable String waitsFor;

  /** Invariant: once empty, this field stays empty. */
  private volatile String keyObstacle = "the other members have not been asked yet";

  /**
   * The outcome of asking once.
   *
   * @param isOpposed whether a voter has a value that conflicts with a confirmed value of this node
   * @param isDecided whether later rounds cannot stop this node
   * @param hasQuorum whether enough nodes have answered to form a majority with this node
   */
  private record Round(
      PeerAnswers answers,
      Verdict verdict,
      boolean isOpposed,
      boolean isDecided,
      boolean hasQuorum) {}

  /**
   * Creates the checks without asking any node.
   *
   * @param isNew whether this node starts on an empty directory
   * @param foundsCache whether this node may be the one that creates the cache's ownership table
   */
  public Agreement(
      ServerConfig config,
      ServerTls tls,
      Supplier<NodeIdentity> identity,
      boolean isNew,
      boolean foundsCache) {
    this.isNew = isNew;
    this.config = config;
    this.tls = tls;
    this.identity = identity;
    this.settings = SharedSetting.of(config, foundsCache);
  }

  /**
   * Rejects a node whose cluster has been rebuilt on another node too. Call this method before the
   * peer port opens, where a recovered node would report to the other node that it was removed.
   */
  public static void requireNoSplit(ServerConfig config, ServerTls tls, NodeIdentity self)
      throws IOException {
    var marker = new SplitMarker(config);
    marker.requireAbsent();
    var check = new SplitCheck(self, false, Profile.NOT_SERVING, config.otherPeers());
    if (check.applies()
        && check.verdict(PeerAnswers.askProfiles(addresses(config, self, true), tls).members())
            instanceof Verdict.Stop(String reason)) {
      throw marker.create(reason);
    }
  }

  /** Answers {@link Profile#QUESTION}. Does not block. */
  public ByteBuffer answer() {
    Map<String, String> values = new HashMap<>(Map.of(Profile.RELEASE, Release.version()));
    settings.forEach(each -> values.put(each.setting().originalKey(), each.value()));
    return new Profile(servingSinceMs, values, confirmed).encode(identity.get());
  }

  /**
   * Blocks until this node may start its roles, and continues the checks in the background. The
   * peer port must be open, so that of two nodes that start together, at least one sees the other.
   *
   * @param onWait receives the reason whenever the node has to ask again
   * @throws IOException if the node must not serve; the message suggests a remedy
   */
  public void await(Membership members, Consumer<String> onWait) throws IOException {
    members.addGate(member -> member.isActive() ? waitsFor : null);
    boolean canBeRejected =
        splitCheck().applies()
            || settings.stream().anyMatch(each -> each.rule() != SharedSetting.Rule.ADVISORY);
    checkReleases(
        members,
        canBeRejected
            ? awaitAcceptance(members, onWait)
            : PeerAnswers.askProfiles(addresses(config, identity.get(), false), tls));
    servingSinceMs = System.currentTimeMillis();
    Thread.ofPlatform().daemon().name("agreement").start(this::watch);
  }

  /** A member whose profile has no release may run 0.8.0, so the member list's group asks it. */
  private void checkReleases(Membership members, PeerAnswers answers) throws IOException {
    Optional<String> oldRelease = answers.oldReleaseError();
    if (oldRelease.isPresent()) {
      throw new IOException(oldRelease.get());
    }
    members.checkReleases(
        peers(identity.get(), answers).stream()
            .filter(peer -> !peer.profile().settings().containsKey(Profile.RELEASE))
            .map(peer -> peer.identity().self())
            .collect(Collectors.toSet()));
  }

  /** Returns the answers of the last round. */
  private PeerAnswers awaitAcceptance(Membership members, Consumer<String> onWait)
      throws IOException {
    int graceRounds = GRACE_ROUNDS;
    while (true) {
      Round round = ask();
      String reason = reasonToWait(round.verdict());
      if (reason.isEmpty() && (!round.isOpposed() || graceRounds-- <= 0)) {
        return round.answers();
      }
      if (!reason.isEmpty()) {
        warnOnce("this node does not serve: " + reason);
        onWait.accept(reason);
      }
      if (!pause(INTERVAL_MS) || members.removed().isDone() || members.stopped().isDone()) {
        throw new IOException("the node was stopped while it compared its settings");
      }
    }
  }

  private String reasonToWait(Verdict verdict) throws IOException {
    return switch (verdict) {
      case Verdict.Serve _ -> "";
      case Verdict.Wait(String reason) -> reason;
      // A new member keeps running, so that 'trimaran member add' can show the reason.
      case Verdict.Stop(String reason)
          when identity.get().member().state() != ClusterMember.State.VOTER ->
          reason;
      case Verdict.Stop(String reason) -> throw new IOException(reason);
    };
  }

  private void watch() {
    try {
      Round round;
      do {
        round = ask();
        round.answers().oldReleaseError().filter(logged::add).ifPresent(LOG::error);
        if (round.verdict() instanceof Verdict.Stop(String reason)) {
          throw new IOException(reason);
        }
      } while (!round.isDecided()
          && pause(
              round.hasQuorum() && round.verdict() instanceof Verdict.Serve
                  ? IDLE_INTERVAL_MS
                  : INTERVAL_MS));
    } catch (IOException | RuntimeException e) {
      rejected.completeExceptionally(e);
    }
  }

  private Round ask() throws IOException {
    SplitCheck split = splitCheck();
    Set<HostPort> addresses = addresses(config, split.self(), split.applies());
    PeerAnswers answers = PeerAnswers.askProfiles(addresses, tls);
    Verdict verdict = split.verdict(answers.members());
    if (verdict instanceof Verdict.Stop(String reason) && closed.getCount() > 0) {
      throw new SplitMarker(config).create(reason);
    }
    return compare(
        answers, verdict, addresses.isEmpty() || !(split.applies() || split.awaitsFounder()));
  }

  private synchronized Round compare(PeerAnswers answers, Verdict ofSplit, boolean isSplitDecided) {
    NodeIdentity self = identity.get();
    List<Answer> peers = peers(self, answers);
    Verdict verdict = ofSplit;
    boolean isOpposed = false;
    boolean isDecided = isSplitDecided;
    Set<String> withMajority = new HashSet<>();
    for (SharedSetting setting : settings) {
      var check = new SettingCheck(setting, self, peers);
      boolean isConfirmed = confirmed.contains(setting.setting().originalKey());
      switch (isConfirmed ? new Verdict.Serve() : check.verdict()) {
        case Verdict.Stop(String difference) -> {
          waitsFor = "a restart with the cluster's settings: " + difference;
          return new Round(
              answers, new Verdict.Stop(difference + ". " + setting.remedy()), false, true, true);
        }
        case Verdict.Wait wait -> verdict = wait;
        case Verdict.Serve _ ->
            check
                .anyDifference()
                .ifPresent(text -> warnOnce(text + "; give all members the same value"));
      }
      if (isConfirmed || check.hasMajority()) {
        withMajority.add(setting.setting().originalKey());
        isOpposed |= check.conflictingVoter().isPresent();
      } else if (setting.rule() != SharedSetting.Rule.ADVISORY) {
        isDecided = false;
      }
      if (setting.rule() == SharedSetting.Rule.KEYS && !keyObstacle.isEmpty()) {
        keyObstacle = check.obstacle();
      }
    }
    confirmed.addAll(withMajority);
    waitsFor = null;
    boolean hasQuorum = 1 + peers.size() > self.list().voters().size() / 2;
    return new Round(answers, verdict, isOpposed, isDecided, hasQuorum);
  }

  /** Returns one answer from each other member. A member may answer at several addresses. */
  private static List<Answer> peers(NodeIdentity self, PeerAnswers answers) {
    Set<NodeId> skipped = new HashSet<>(self.list().removed());
    skipped.add(self.self());
    List<Answer> peers = new ArrayList<>();
    for (Answer answer : answers.members()) {
      if (answer.identity().clusterId() == self.clusterId()
          && skipped.add(answer.identity().self())) {
        peers.add(answer);
      }
    }
    return peers;
  }

  /** Returns the other members' addresses according to the list and to the settings. */
  private static Set<HostPort> addresses(
      ServerConfig config, NodeIdentity self, boolean withFormerMembers) {
    Set<HostPort> addresses =
        new LinkedHashSet<>(withFormerMembers ? config.otherPeers() : List.of());
    for (ClusterMember member : self.list().members()) {
      if (!member.id().equals(self.self())
          && (withFormerMembers || member.state() != ClusterMember.State.REMOVED)) {
        member.addresses().forEach(each -> addresses.add(HostPort.parse("the member list", each)));
        config.cluster().members().stream()
            .filter(spec -> spec.name().equals(member.name()))
            .forEach(spec -> addresses.add(spec.peers().getFirst()));
      }
    }
    return addresses;
  }

  private SplitCheck splitCheck() {
    return new SplitCheck(identity.get(), isNew, servingSinceMs, config.otherPeers());
  }

  /**
   * Returns why this node must not yet encrypt with its master key, or an empty string. Until the
   * result has been empty once, each call blocks to ask the other members.
   */
  public String masterKeyObstacle() {
    try {
      return !keyObstacle.isEmpty() && ask().verdict() instanceof Verdict.Stop(String reason)
          ? reason
          : keyObstacle;
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Returns a future that fails if this node must stop after {@link #await} has returned. */
  public CompletableFuture<Void> rejected() {
    return rejected;
  }

  private void warnOnce(String message) {
    if (logged.add(message)) {
      LOG.warn(message);
    }
  }

  /** Returns false if the node is stopping. */
  private boolean pause(long millis) {
    try {
      return !closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
