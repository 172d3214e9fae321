package dev.trimaran.chaos.process.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.base.file.FileTrees;
import dev.trimaran.chaos.process.cluster.Node.State;
import dev.trimaran.events.client.gossip.MemberInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of server processes on loopback, with any combination of roles. It injects faults and
 * changes its members on request, and it knows nothing about clients. The processes are killed by
 * {@link #close} or, on Ctrl-C, by a shutdown hook.
 *
 * <p>The methods that inject a fault or change the members return as soon as the change has begun,
 * so that they can overlap. {@link #awaitSettled} waits for the result. Only one thread may modify
 * the cluster, but any thread may list its nodes or call {@link #close}.
 */
public final class ClusterUnderTest implements AutoCloseable {

  private static final long MIN_POLL_MILLIS = 50;
  private static final long MAX_POLL_MILLIS = 250;

  private final ClusterSpec spec;
  private final ServerGroup group;
  private final ClusterLayout layout;
  private final Program program;
  private final FaultTrace trace;
  private final ServerFaults faults;

  /** All nodes that have ever belonged to the cluster. Names and ports are not reused. */
  private final List<Node> nodes = new CopyOnWriteArrayList<>();

  private volatile Connector connector = Connector.CLEAR_TEXT;
  private Function<Node, List<String>> extraFlags = _ -> List.of();

  private ClusterUnderTest(ClusterSpec spec, ServerGroup group) {
    this.spec = spec;
    this.group = group;
    this.layout = new ClusterLayout(group, spec.nodes(), spec.roles());
    if (spec.program().flags() == Program.Flags.EMBEDDED) {
      layout.usePortBase();
    }
    this.faults = new ServerFaults(layout);
    this.program =
        spec.runs(Role.CACHE)
            ? spec.program().with("--cache-shards", Integer.toString(spec.shards()))
            : spec.program();
    this.trace = new FaultTrace(group.directory());
  }

  /**
   * Starts the servers of {@link ClusterSpec#of} without waiting for them to become ready.
   *
   * @param directory the parent of the cluster's directory
   */
  public static ClusterUnderTest start(Program program, int nodes, Path directory)
      throws IOException {
    return start(ClusterSpec.of(program, nodes), directory);
  }

  /**
   * Starts the servers without waiting for them to become ready.
   *
   * @param directory the parent of the cluster's directory
   */
  public static ClusterUnderTest start(ClusterSpec spec, Path directory) throws IOException {
    return open(spec, directory, true);
  }

  /** Creates a cluster without starting a server, for tests that {@link #launch} each node. */
  public static ClusterUnderTest prepare(ClusterSpec spec, Path directory) throws IOException {
    return open(spec, directory, false);
  }

  private static ClusterUnderTest open(ClusterSpec spec, Path directory, boolean startsServers)
      throws IOException {
    var cluster =
        new ClusterUnderTest(spec, ServerGroup.in(directory, "chaos-" + spec.program().name()));
    try {
      for (int number : cluster.layout.founders()) {
        cluster.create(number, cluster.layout.founder(number, cluster.program), true, State.MEMBER);
      }
      if (startsServers) {
        for (Node node : cluster.nodes) {
          cluster.restart(node);
        }
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      cluster.deleteFiles();
      throw e;
    }
  }

  private Node create(int number, Program command, boolean isVoter, State state) {
    String name = layout.member(number).name();
    Program complete = command.withTraceFile(directory().resolve(name + ".ndjson"));
    if (spec.acceptsFaults()) {
      complete = faults.enable(number, complete);
    }
    var node = new Node(layout, number, complete, isVoter, state);
    node.use(connector);
    nodes.add(node);
    return node;
  }

  /** Returns the directory that holds the logs, traces and data. */
  public Path directory() {
    return group.directory();
  }

  /** Returns the addresses, directories and processes of the nodes, by node number. */
  public ClusterLayout layout() {
    return layout;
  }

  public ClusterSpec spec() {
    return spec;
  }

  public Program program() {
    return spec.program();
  }

  /** Returns all nodes that have not been removed, including joining and leaving nodes. */
  public List<Node> nodes() {
    return nodesIn(State.JOINING, State.MEMBER, State.LEAVING);
  }

  /** Returns the nodes that have joined and are not leaving. */
  public List<Node> members() {
    return nodesIn(State.MEMBER);
  }

  /**
   * Returns the nodes that clients should use. A leaving node is included until it has exited,
   * because real clients also learn about a removal late.
   */
  public List<Node> serving() {
    return nodesIn(State.MEMBER, State.LEAVING);
  }

  private List<Node> nodesIn(State... states) {
    return nodes.stream().filter(node -> List.of(states).contains(node.state())).toList();
  }

  private List<Node> voters() {
    return serving().stream().filter(Node::isVoter).toList();
  }

  /** Returns whether a majority of the voters remains if any one node fails. */
  public boolean toleratesFailure() {
    return voters().size() > 2;
  }

  /** Returns the processes of the {@linkplain #serving serving} nodes. */
  public List<ServerProcess> servers() {
    return serving().stream().map(Node::process).toList();
  }

  /** Returns the key-value store's endpoints on the {@linkplain #serving serving} nodes. */
  public List<String> endpoints() {
    return voters().stream().map(node -> node.member().endpoint()).toList();
  }

  /** Returns the event store's endpoints on the {@linkplain #serving serving} nodes. */
  public List<String> eventEndpoints() {
    return voters().stream().map(node -> node.member().events()).toList();
  }

  public NodeProbe probe(ServerProcess server) {
    return node(server).probe();
  }

  private Node node(ServerProcess server) {
    return nodes.stream().filter(node -> node.process() == server).findAny().orElseThrow();
  }

  /** Injects a fault and returns once it is in effect. */
  public void inject(FaultKind fault, Node node) throws IOException, InterruptedException {
    Checks.that(spec.acceptsFaults() || !fault.needsChaosFlag(), "this fault needs --chaos");
    switch (fault) {
      case KILL -> kill(List.of(node));
      case FULL_DISK -> await(() -> faults.setDiskFault(node, "full"));
      // The node may exit before it responds.
      case FAILING_DISK ->
          await(spec.timeout(), List.of(), () -> faults.setDiskFault(node, "failing"));
      case WIPE -> {
        kill(List.of(node));
        wipe(node.process());
        node.markDataLost();
      }
      case PAUSE -> {
        signal(node, ServerProcess::pause);
        trace.record(node, "paused", List.of());
      }
      case CUT -> {

        // A node that is still starting accepts no faults, and may need its peers to finish.
        await(() -> firstReason(nodesIn(State.JOINING), faults::check));
        await(() -> faults.isolate(node, nodes()));
        trace.record(node, "alive", nodes().stream().filter(other -> other != node).toList());
      }
    }
  }

  /** Ends a fault without waiting for the node to recover. */
  public void heal(FaultKind fault, Node node) throws IOException, InterruptedException {
    switch (fault) {
      case KILL, WIPE -> restart(node);
      case FULL_DISK -> await(() -> faults.setDiskFault(node, "none"));
      case FAILING_DISK -> {
        kill(List.of(node));
        restart(node);
      }
      case PAUSE -> signal(node, ServerProcess::resume);
      case CUT -> await(() -> faults.heal(node, nodes()));
    }
    if (fault == FaultKind.PAUSE || fault == FaultKind.CUT) {
      trace.record(node, "alive", List.of());
    }
  }

  private static void signal(Node node, Consumer<ServerProcess> signal) {
    try {
      signal.accept(node.process());
    } catch (UnavailableException e) {
      // A leaving node exits automatically, possibly just before the signal.
      if (node.state() != State.LEAVING) {
        throw e;
      }
    }
  }

  /** Kills the nodes at the same time and waits for them to exit. */
  public void kill(List<Node> victims) throws IOException {
    victims.forEach(node -> node.process().signalKill());
    for (Node node : victims) {
      node.process().awaitExit();
      trace.record(node, "dead", List.of());
    }
  }

  /** Starts a stopped node without waiting for it to become ready. */
  public void restart(Node node) throws IOException {
    Checks.that(!faults.hasPartition(), "a node that starts during a partition would ignore it");
    node.start(extraFlags.apply(node));
    trace.record(node, "starting", List.of());
  }

  /** Shuts a node down gracefully and waits for it to exit. */
  public void stop(Node node) throws IOException {
    node.process().stop();
    trace.record(node, "dead", List.of());
  }

  /** Starts stopped founders with any program, such as another release, and without a trace. */
  public void launch(Program server, int... founders) {
    for (int number : founders) {
      layout.server(number).start(layout.founder(number, server));
    }
  }

  /** Shuts nodes down gracefully and at the same time, and waits for them to exit. */
  public void shutDown(int... numbers) {
    IntStream.of(numbers).forEach(number -> layout.server(number).signalStop());
    IntStream.of(numbers).forEach(number -> layout.server(number).awaitExit(spec.timeout()));
  }

  /** Sets the flags that are added to a node's command line at each later start. */
  public void useFlags(Function<Node, List<String>> flags) {
    extraFlags = flags;
  }

  /** Returns the way in which clients connect to the nodes. */
  public Connector connector() {
    return connector;
  }

  /** Changes the way in which the probes connect. The workloads must be notified separately. */
  public void useConnector(Connector next) {
    connector = next;
    nodes().forEach(node -> node.use(next));
  }

  /** Deletes the data directory of a stopped server. */
  public void wipe(ServerProcess server) throws IOException {
    Checks.that(!server.isAlive(), "only a stopped server can be wiped");
    FileTrees.delete(layout.dataDirectory(node(server).number()));
  }

  /**
   * Adds a member through the member service and starts its process. The cluster must run the
   * key-value store.
   *
   * @param replaced the member that leaves once the new member is a voter, or null
   */
  public Node addMember(@Nullable Node replaced) throws IOException, InterruptedException {
    int number = nodes.size() + 1;
    String name = layout.member(number).name();
    String replaces = replaced == null ? "" : replaced.name();
    List<Integer> peers = voters().stream().map(Node::number).toList();
    MemberProbe service = memberService();
    await(() -> service.add(name, layout.peerAddress(number), replaces));
    if (replaced != null) {
      replaced.advanceTo(State.LEAVING);
    }
    Node node = create(number, layout.joiner(number, program, peers), true, State.JOINING);
    restart(node);
    return node;
  }

  /** Starts nodes that only store cache data, and waits until they are in the cache's ring. */
  public void addCacheNodes(int count) throws IOException, InterruptedException {
    List<Integer> seeds = voters().stream().map(Node::number).toList();
    List<Node> added = new ArrayList<>();
    while (added.size() < count) {
      int number = nodes.size() + 1;
      added.add(create(number, layout.cacheNode(number, program, seeds), false, State.JOINING));
      restart(added.getLast());
    }
    await(() -> firstReason(added, this::unreadyReason));
    added.forEach(node -> node.advanceTo(State.MEMBER));
  }

  /**
   * Requests the removal of a node. Its process exits automatically when the removal is complete.
   */
  public void remove(Node node) throws IOException, InterruptedException {
    node.advanceTo(State.LEAVING);
    if (node.isVoter()) {
      MemberProbe service = memberService();
      await(() -> service.remove(node.name()));
    } else {
      try (var client = members().getFirst().connectToCache()) {
        client.call("RING", "REMOVE", node.name());
      }
    }
  }

  /** Returns the member service of a node that stays in the cluster, if there is such a node. */
  private MemberProbe memberService() {
    Checks.that(spec.runs(Role.KV), "membership changes need the key-value store's port");
    List<Node> staying = members().stream().filter(Node::isVoter).toList();
    return (staying.isEmpty() ? nodes().getLast() : staying.getFirst()).probe().members();
  }

  /**
   * Returns the server that reports itself as leader of the key-value store. If several servers
   * claim to be the leader, returns the server with the highest term.
   */
  public Optional<ServerProcess> leader() {
    record Claim(ServerProcess server, long term) {}
    List<Claim> claims = new ArrayList<>();
    for (Node node : nodes()) {
      if (node.process().isAlive()) {
        node.probe()
            .status()
            .filter(is -> is.getLeader() != 0 && is.getLeader() == is.getHeader().getMemberId())
            .ifPresent(status -> claims.add(new Claim(node.process(), status.getRaftTerm())));
      }
    }
    return claims.stream().max(Comparator.comparingLong(Claim::term)).map(Claim::server);
  }

  private Optional<Node> leader(Role role) {
    return switch (role) {
      case KV -> leader().map(this::node);
      case CACHE -> nodes().stream().filter(CacheProbe::isController).findFirst();
      case EVENTS ->
          eventEndpoints().stream()
              .flatMap(seed ->
                  EventProbe.nodesIn(MemberInfo.VNodeState.Leader, seed, connector).stream())
              .flatMap(leader -> nodes().stream().filter(at -> at.member().events().equals(leader)))
              .findFirst();
    };
  }

  /** Waits for the leader of a role's Raft group. The cache's leader is its controller. */
  public Node awaitLeader(Role role) throws InterruptedException {
    var found = new AtomicReference<Optional<Node>>(Optional.empty());
    await(
        spec.timeout(),
        List.of(),
        () -> found.updateAndGet(_ -> leader(role)).isEmpty() ? "there is no leader" : "");
    return found.get().orElseThrow();
  }

  /**
   * Waits until every member is ready in all of its roles.
   *
   * @throws UnavailableException if a server times out or exits unexpectedly
   */
  public void awaitAll(Duration limit) throws InterruptedException {
    for (Node node : members()) {
      awaitAnswer(node.process(), limit);
    }
  }

  /** Waits until {@code server} responds and knows the leader in all of its roles. */
  public void awaitAnswer(ServerProcess server, Duration limit) throws InterruptedException {
    Node node = node(server);
    await(limit, List.of(node), () -> unreadyReason(node));
  }

  private String unreadyReason(Node node) {
    if (node.isVoter()
        && spec.runs(Role.KV)
        && node.probe().status().filter(status -> status.getLeader() != 0).isEmpty()) {
      return node.name() + " knows no leader";
    }
    if (node.isVoter() && spec.runs(Role.EVENTS) && !EventProbe.isReady(node)) {
      return node.name() + " is not serving events:\n" + node.process().tail();
    }
    boolean isMissing = spec.runs(Role.CACHE) && !CacheProbe.hasJoined(node);
    if (isMissing) {
      return node.name() + " has not joined the cache cluster";
    }
    return spec.acceptsFaults() ? faults.check(node) : "";
  }

  /** Waits until a joining member has reached its peers and has opened its client port. */
  public void awaitStarted(Node node) throws InterruptedException {
    await(() ->
        node.probe().status().isPresent()
            ? ""
            : node + " has not started:\n" + node.process().tail());
  }

  /**
   * Waits until the failure of any one node loses no cache data, even if data is still moving.
   * Returns at once if the cluster does not tolerate a failure anyway.
   */
  public void awaitRedundancy() throws InterruptedException {
    if (spec.runs(Role.CACHE) && toleratesFailure()) {
      await(() ->
          firstReason(
              members().stream().filter(Node::isVoter).toList(),
              node ->
                  CacheProbe.isFullyReplicated(node)
                      ? ""
                      : node.name() + " reports under-replicated shards"));
    }
  }

  /**
   * Waits until all membership changes are complete, all members are ready, and the cache is fully
   * replicated and moves no data. All faults must have been healed.
   *
   * @throws UnavailableException if the timeout expires or a node exits unexpectedly
   */
  public void awaitSettled() throws IOException, InterruptedException {
    for (Node node : nodesIn(State.JOINING)) {
      await(() -> memberService().checkVoter(node.name()));
      awaitAnswer(node.process(), spec.timeout());
      node.advanceTo(State.MEMBER);
    }
    for (Node node : nodesIn(State.LEAVING)) {
      awaitRemoval(node);
    }
    await(() -> firstReason(members(), this::unreadyReason));
    if (spec.runs(Role.CACHE)) {
      await(() -> CacheProbe.unsettledReason(members()));
    }
  }

  /** Returns whether a membership change, or the move of its cache data, is still in progress. */
  public boolean isChanging() {
    return nodesIn(State.LEAVING).stream().anyMatch(node -> node.process().isAlive())
        || (spec.runs(Role.CACHE) && CacheProbe.moving(members().getFirst()) > 0)
        || !firstReason(nodesIn(State.JOINING), at -> memberService().checkVoter(at.name()))
            .isEmpty();
  }

  private void awaitRemoval(Node node) throws IOException, InterruptedException {
    ServerProcess process = node.process();
    if (node.isVoter()) {
      await(() -> process.hasFailed() ? "" : memberService().checkRemoved(node.name()));
    }
    await(() ->
        process.isAlive() ? node + " was removed but has not exited:\n" + process.tail() : "");
    if (process.hasFailed()) {
      throw new UnavailableException(node + " failed while it was leaving:\n" + process.tail());
    }
    process.awaitExit(spec.timeout()); // Later waits must not take this exit for a crash.
    node.advanceTo(State.REMOVED);
    node.probe().close();
    trace.record(node, "dead", List.of());
  }

  /**
   * Checks that all nodes are running, except for those that are leaving.
   *
   * @throws UnavailableException if a node has exited
   */
  public void requireRunning() {
    requireRunning(nodesIn(State.JOINING, State.MEMBER));
  }

  private static void requireRunning(List<Node> required) {
    for (Node node : required) {
      if (!node.process().isAlive()) {
        throw new UnavailableException(node + " exited unexpectedly:\n" + node.process().tail());
      }
    }
  }

  private static String firstReason(List<Node> nodes, Function<Node, String> reason) {
    return nodes.stream().map(reason).filter(text -> !text.isEmpty()).findFirst().orElse("");
  }

  /**
   * Waits until an HTTP probe, such as {@code /readyz}, succeeds on a port of each running node.
   */
  public void awaitProbe(Port port, String path) throws InterruptedException {
    for (int number : layout.running()) {
      String address = layout.address(number, port);
      await("n" + number + " serves " + path, () -> connector.httpStatus(address, path) / 100 == 2);
    }
  }

  /** Polls a condition with the cluster's timeout, as {@link ServerGroup#await} does. */
  public <E extends Exception> void await(String goal, ServerGroup.Condition<E> condition)
      throws E, InterruptedException {
    group.await(goal, spec.timeout(), Duration.ofMillis(2 * MIN_POLL_MILLIS), condition);
  }

  private void await(Supplier<String> obstacle) throws InterruptedException {
    await(spec.timeout(), nodesIn(State.JOINING, State.MEMBER), obstacle);
  }

  /**
   * Polls {@code obstacle} until it returns an empty string. Any other string describes why the
   * wait must continue.
   *
   * @param required the nodes whose exit ends the wait with an error
   */
  private static void await(Duration limit, List<Node> required, Supplier<String> obstacle)
      throws InterruptedException {
    long start = System.nanoTime();
    for (String reason = obstacle.get(); !reason.isEmpty(); reason = obstacle.get()) {
      requireRunning(required);
      Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
      if (elapsed.compareTo(limit) > 0) {
        throw UnavailableException.timedOut(
            "timed out after " + limit.toSeconds() + " s: " + reason);
      }
      // A long wait polls less often, so that the polls do not slow the servers down.
      Thread.sleep(Math.clamp(elapsed.toMillis() / 10, MIN_POLL_MILLIS, MAX_POLL_MILLIS));
    }
  }

  /** Returns the last log lines of the servers that exited unexpectedly, or an empty string. */
  public String crashReport() {
    return group.crashReport();
  }

  /** Deletes the data directories, and keeps the logs and traces. The servers must have exited. */
  public void deleteData() throws IOException {
    for (Node node : nodes) {
      wipe(node.process());
    }
  }

  /** Deletes the logs, traces and data. The servers must have exited. */
  public void deleteFiles() throws IOException {
    group.deleteFiles();
  }

  /** Kills all servers and waits for them to exit. The files are kept. */
  @Override
  public void close() {
    group.close();
    nodes.forEach(node -> node.probe().close());
  }
}
