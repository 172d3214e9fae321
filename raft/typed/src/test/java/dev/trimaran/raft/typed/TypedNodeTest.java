package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.membership.rules.NodeReport;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.raft.typed.Bank.Accepted;
import dev.trimaran.raft.typed.Bank.Command;
import dev.trimaran.raft.typed.Bank.Deposit;
import dev.trimaran.raft.typed.Bank.Rejected;
import dev.trimaran.raft.typed.Bank.Withdraw;
import dev.trimaran.raft.typed.DeterminismCheckTest.Action;
import dev.trimaran.raft.typed.DeterminismCheckTest.Mixed;
import dev.trimaran.raft.typed.DeterminismCheckTest.RandomStart;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TypedNodeTest {

  @TempDir Path directory;

  private final List<String> addresses =
      FreePorts.pick(3).stream().map(port -> "127.0.0.1:" + port).toList();

  private NodeOptions options(int id, int founders) {
    return NodeOptions.of(id, addresses.subList(0, founders), directory.resolve("n" + id))
        .withTimeout(Await.TIMEOUT);
  }

  @Test
  void runsTheExampleOfTheManual() throws IOException {
    NodeOptions options = options(1, 1);
    try (var node = TypedNode.start(Bank.class, options)) {
      Bank.Result result = node.execute(new Deposit("ann", 100));
      long balance = node.query(bank -> bank.balance("ann"));
      assertThat(result).isEqualTo(new Accepted(100));
      assertThat(balance).isEqualTo(100);
      assertThat(node.execute(new Withdraw("ann", 101))).isInstanceOf(Rejected.class);
    }
    assertThatThrownBy(() -> TypedNode.start(Words.class, options))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Words has no 'balances'");
    assertThatThrownBy(() -> TypedNode.start(Bank.class, options(1, 2)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cluster");
    try (var node = TypedNode.start(Bank.class, options)) {
      assertThat(node.execute(new Withdraw("ann", 1))).isEqualTo(new Accepted(99));
    }
  }

  @Test
  void refusesToStartBesideAMemberThatReportsNoClock() throws IOException {
    NodeOptions older = options(1, 2);
    try (var world = older.openWorld();
        var groups = RaftGroups.open(world.world())) {
      Membership.start(groups, older.membership());
      byte[] withoutTime = new NodeReport(Map.of(), "", false, Map.of()).encode();
      requireNonNull(groups.node(MemberList.GROUP))
          .onAsk((_, _) -> CompletableFuture.completedFuture(withoutTime));

      assertThatThrownBy(() -> TypedNode.start(Bank.class, options(2, 2)))
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll("runs a release before 0.8.0", "Stop all members");
    }
    TypedNode.start(Bank.class, options(2, 2)).close();
  }

  @Test
  void survivesAnExceptionAndAddsAMemberOverTls() throws IOException {
    var authority = CertificateAuthority.create("nodes");
    authority.writeCertificate(directory.resolve("ca.crt"));
    authority.issue(CertificateRequest.node("node", "127.0.0.1")).write(directory, "node");
    Tls tls =
        Tls.builder()
            .identity(directory.resolve("node.crt"), directory.resolve("node.key"))
            .trust(directory.resolve("ca.crt"))
            .load();
    try (var first = TypedNode.start(Words.class, options(1, 1).withTls(tls))) {
      first.execute("a");
      assertThatThrownBy(() -> first.execute("throw"))
          .isInstanceOf(CommandFailedException.class)
          .hasRootCauseMessage("planted");
      var id = new NodeId(2);
      first.membership().await(list -> list.active().getFirst().hasStarted()).join();
      first.membership().add(NewMember.of("n2", addresses.get(1)).withId(id)).join();
      try (var second =
          TypedNode.start(
              Words.class, options(2, 1).withTls(tls).withListenAddress(addresses.get(1)))) {
        second.membership().await(list -> list.voters().contains(id) && list.isSettled()).join();
        first.execute("b");
        List<String> words = second.query(state -> state.words);
        assertThat(words).containsExactly("a", "b");
      }
    }
  }

  @Test
  void aCommandWithAnIdTakesEffectOnceOnAnyNode() throws IOException {
    try (var first = TypedNode.start(Words.class, options(1, 3));
        var second = TypedNode.start(Words.class, options(2, 3))) {
      assertThat(first.executeAsync("id", "a").join()).containsExactly("a");
      assertThat(second.execute("id", "a")).containsExactly("a");
      assertThatThrownBy(() -> second.execute("id", "b")).hasMessageContaining("another command");
      assertThatThrownBy(() -> second.execute("", "b")).hasMessageContaining("ID is empty");
      for (var node : List.of(first, second)) {
        assertThatThrownBy(node.executeAsync("bad", "throw")::join)
            .hasCauseInstanceOf(CommandFailedException.class);
      }
      first.executeAsync("b").thenApply(_ -> second.execute("c")).join();
      first.close();
      List<String> words = second.queryLocal(state -> state.words);
      assertThat(words).containsExactly("a", "b", "c");
    }
  }

  @Test
  void proposesNoCommandThatIsNotDeterministic() throws IOException {
    try (var node = TypedNode.start(Mixed.class, options(1, 1))) {
      var calls = Stream.generate(() -> node.executeAsync(Action.UUID)).limit(150).toList();
      assertThat(calls)
          .allSatisfy(call ->
              assertThatThrownBy(call::join).hasCauseInstanceOf(IllegalStateException.class));
      assertThatThrownBy(() -> node.execute("id", Action.RANDOM_TIMER))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("Mixed is not deterministic");
      assertThat(node.execute("id", Action.NOTHING)).isEmpty();
      assertThat(node.<Integer>query(state -> state.commands)).isOne();
    }
  }

  /** A version of {@link RandomStart} whose initial state is constant. */
  static final class FixedStart implements TypedMachine<Integer, Long> {
    long seed = 7;

    @Override
    public Long apply(Integer n) {
      return seed;
    }
  }

  @Test
  void aRandomInitialStateFailsOnlyTheStartOfAnEmptyNode() throws IOException {
    assertThatThrownBy(() -> TypedNode.start(RandomStart.class, options(1, 1)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("its initial state differs", "seed");
    try (var node = TypedNode.start(FixedStart.class, options(1, 1))) {
      node.execute(1);
    }
    try (var node = TypedNode.start(RandomStart.class, options(1, 1))) {
      assertThat(node.execute(1)).isEqualTo(7);
    }
  }

  @Test
  void rejectsANewIdWhileRecentIdsFillTheirMemory() throws IOException {
    NodeOptions options = options(1, 1).withIdRetention(Duration.ofDays(1), 1);
    try (var node = TypedNode.start(Words.class, options.withTimeout(Await.TIMEOUT))) {
      node.execute("first", "a");
      assertThatThrownBy(() -> node.execute("second", "b"))
          .hasMessageContaining("withIdRetention")
          .isInstanceOfSatisfying(RaftException.class, e -> assertThat(e.definite()).isTrue());
    }
  }

  @Test
  void aListenerCannotBlockOrBreakTheNode() throws IOException {
    var release = new CompletableFuture<Void>();
    var changes = new CopyOnWriteArrayList<Change<Words, String, List<String>>>();
    var leadership = new CopyOnWriteArrayList<Boolean>();
    try (var node = TypedNode.start(Words.class, options(1, 1))) {
      node.execute("a");
      node.onLeadership(leadership::add);
      node.onChange(change -> {
        changes.add(change);
        release.join();
        throw new AssertionError("planted");
      });
      Await.until("the listener receives the state", () -> !changes.isEmpty());
      node.execute("b");
      node.execute("c");
      release.complete(null);
    }
    Await.until("the listeners have finished", () -> changes.size() == 3 && leadership.size() >= 2);
    assertThat(((Change.Gap<Words, ?, ?>) changes.getFirst()).state().words).containsExactly("a");
    assertThat(changes.subList(1, 3)).extracting("command").containsExactly("b", "c");
    Await.asserted(() -> assertThat(leadership).endsWith(true, false));
  }

  /** An earlier version of {@link Bank}, without withdrawals. */
  static final class OldBank implements TypedMachine<OldBank.Command, Long> {
    sealed interface Command {}

    record Deposit(String account, int amount) implements Command {}

    final Map<String, Long> balances = new TreeMap<>();

    @Override
    public Long apply(Command command) {
      var deposit = (Deposit) command;
      return balances.merge(deposit.account(), (long) deposit.amount(), Long::sum);
    }
  }

  @Test
  void anUnknownCommandStopsAnOldNodeUntilItIsUpgraded() throws IOException {
    try (var first = TypedNode.start(Bank.class, options(1, 3));
        var second = TypedNode.start(Bank.class, options(2, 3))) {
      try (var old = TypedNode.start(OldBank.class, options(3, 3))) {
        old.execute(new OldBank.Deposit("ann", 10));
        assertThat(first.execute(new Withdraw("ann", 1))).isEqualTo(new Accepted(9));
        assertThatThrownBy(old.raft().stopped()::join)
            .hasStackTraceContaining("Command has no 'Withdraw'");
        assertThatThrownBy(() -> old.query(bank -> bank.balances))
            .isInstanceOf(RaftException.class);
      }
      second.execute(new Withdraw("ann", 1));
      try (var upgraded = TypedNode.start(Bank.class, options(3, 3))) {
        assertThat(upgraded.execute(new Withdraw("ann", 1))).isEqualTo(new Accepted(7));
      }
    }
  }

  /** {@link Words} without its bugs. */
  static final class FixedWords implements TypedMachine<String, List<String>> {
    final List<String> words = new ArrayList<>();

    @Override
    public List<String> apply(String word) {
      words.add(word);
      return words;
    }
  }

  @Test
  void aFixAppliesTheCommandThatStoppedTheNodeButNotAnUndoneCommand() throws IOException {
    try (var node = TypedNode.start(Words.class, options(1, 1))) {
      assertThatThrownBy(() -> node.execute("throw")).isInstanceOf(CommandFailedException.class);
      Await.until(
          "the failure causes a snapshot",
          () -> {
            String[] files = directory.resolve("n1/snapshot").toFile().list();
            return files != null && Stream.of(files).anyMatch(name -> name.endsWith(".snap"));
          });
      assertThatThrownBy(() -> node.execute("error"))
          .isInstanceOfSatisfying(RaftException.class, e -> assertThat(e.definite()).isFalse());
    }
    try (var node = TypedNode.start(FixedWords.class, options(1, 1))) {
      assertThat(node.execute("next")).containsExactly("error", "next");
    }
  }

  @Test
  void rejectsNestedCallsAndLeavesNoThreadAfterAnInterruptedClose() throws IOException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    var node = TypedNode.start(Words.class, options(1, 1));
    try (node) {
      assertThatThrownBy(() -> node.query(state -> node.execute("a")))
          .hasMessageContaining("inside a query");
      assertThatThrownBy(() -> node.execute("x".repeat(2 << 20)))
          .isInstanceOfSatisfying(
              RaftException.class,
              e -> assertThat(e.reason()).isEqualTo(RaftException.Reason.TOO_LARGE));
      Thread.currentThread().interrupt();
    }
    assertThat(Thread.interrupted()).isTrue();
    node.close();
    assertThatThrownBy(() -> node.execute("a")).hasMessageContaining("closed");
    Await.asserted(() -> assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(before));
  }

  @Test
  void rejectsWrongOptionsBeforeCreatingFiles() {
    assertThatThrownBy(() -> options(1, 0)).hasMessageContaining("at least one");
    assertThatThrownBy(() -> options(0, 1)).hasMessageContaining("must not be 0");
    assertThatThrownBy(() -> options(1, 1).withListenAddress("localhost"))
        .hasMessageContaining("host:port");
    assertThatThrownBy(
            () -> NodeOptions.of(1, List.of(addresses.get(0), addresses.get(0)), directory))
        .hasMessageContaining("repeat");
    assertThatThrownBy(() -> TypedNode.start(Bank.class, options(4, 3)))
        .hasMessageContaining("withListenAddress");
    assertThatThrownBy(() ->
            TypedNode.start(
                Bank.class, options(1, 1).withListenAddress("0.0.0.0:" + FreePorts.pick())))
        .hasMessageContaining("withTls");
    assertThat(directory).isEmptyDirectory();
  }
}
