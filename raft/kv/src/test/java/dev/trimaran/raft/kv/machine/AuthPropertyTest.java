package dev.trimaran.raft.kv.machine;

import static dev.trimaran.raft.client.auth.Permission.Type.READ;
import static dev.trimaran.raft.client.auth.Permission.Type.READWRITE;
import static dev.trimaran.raft.client.auth.Permission.Type.WRITE;
import static dev.trimaran.raft.kv.machine.AuthFixture.ROOT;
import static dev.trimaran.raft.kv.machine.AuthFixture.bytes;
import static dev.trimaran.raft.kv.machine.AuthFixture.permission;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthChange.AddRole;
import dev.trimaran.raft.kv.auth.AuthChange.AddUser;
import dev.trimaran.raft.kv.auth.AuthChange.DeleteRole;
import dev.trimaran.raft.kv.auth.AuthChange.GrantPermission;
import dev.trimaran.raft.kv.auth.AuthChange.GrantRole;
import dev.trimaran.raft.kv.auth.AuthChange.RevokePermission;
import dev.trimaran.raft.kv.auth.AuthChange.RevokeRole;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the permission checks with a model that tests each key of a range separately. Every
 * range boundary is in {@link #KEYS}, so those keys represent all others.
 */
class AuthPropertyTest {

  /** The bounds of ranges. The last two are the immediate successor of a key, and a high byte. */
  private static final List<String> BOUNDS = List.of("\0", "a", "b", "c", "d", "b\0", "é");

  private static final List<String> KEYS =
      BOUNDS.stream().flatMap(key -> Stream.of(key, key + "\0")).distinct().toList();
  private static final List<String> ROLES = List.of("r", "s", "t");
  private static final Caller USER = Caller.ofCertificate("u");
  private static final long LEASE = 1;

  private record Span(String key, String end) {

    boolean contains(String other) {
      return end.isEmpty()
          ? other.equals(key)
          : key.compareTo(other) <= 0 && (end.equals("\0") || other.compareTo(end) < 0);
    }
  }

  private record Grant(String role, Span span) {}

  /** An operation, and whether the model permits it. */
  private record Case(RequestOp op, boolean permitted) {}

  private final AuthFixture store = AuthFixture.enabled();
  private final Map<Grant, Permission.Type> grants = new LinkedHashMap<>();
  private final Set<String> heldRoles = new HashSet<>();
  private Random random = new Random(0);

  static LongStream seeds() {
    return Seeds.range(4);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void permissionChecksMatchTheModel(long seed) throws IOException {
    random = new Random(seed);
    store.change(new AddUser("u", ""));
    ROLES.forEach(role -> store.change(new AddRole(role)));
    store.as(ROOT, Commands.grant(LEASE));
    int permitted = 0;
    int steps = 500;
    for (int step = 0; step < steps; step++) {
      changeAuth();
      store.as(ROOT, Commands.putCommand(pick(BOUNDS), "", random.nextInt(2) * LEASE));
      if (step % 50 == 0) {
        store.restore(store.snapshot());
      }
      Access access = store.machine.reader().access(USER);
      assertThat(access.checkLeaseRead(LEASE) == null).isEqualTo(permitsLease(READ));
      assertThat(access.checkLeaseWrite(LEASE) == null).isEqualTo(permitsLease(WRITE));
      Case next = randomCase(2);
      assertThat(run(next.op()))
          .as(() -> "seed " + seed + ": " + next.op() + " with " + heldRoles + " of " + grants)
          .isEqualTo(next.permitted() ? null : KvError.PERMISSION_DENIED);
      permitted += next.permitted() ? 1 : 0;
    }
    // This checks the generator. An arbitrary seed may grant few permissions.
    if (seed <= 4) {
      assertThat(permitted).as("both outcomes must be common").isBetween(steps / 5, steps * 4 / 5);
    }
  }

  private @Nullable KvError run(RequestOp op) {
    return switch (op.getRequestCase()) {
      case REQUEST_RANGE ->
          store
              .machine
              .reader()
              .range(USER, op.getRequestRange(), ResultBudget.unlimited())
              .error();
      case REQUEST_PUT -> store.as(USER, KvCommand.put(op.getRequestPut()));
      case REQUEST_DELETE_RANGE ->
          store.as(USER, KvCommand.deleteRange(op.getRequestDeleteRange()));
      case REQUEST_TXN, REQUEST_NOT_SET -> store.as(USER, KvCommand.txn(op.getRequestTxn()));
    };
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Span randomSpan() {
    return new Span(pick(BOUNDS), random.nextInt(3) == 0 ? "" : pick(BOUNDS));
  }

  private void changeAuth() {
    String role = pick(ROLES);
    int choice = random.nextInt(40);
    if (choice == 0) {
      store.change(new DeleteRole(role), new AddRole(role));
      heldRoles.remove(role);
      grants.keySet().removeIf(grant -> grant.role().equals(role));
    } else if (choice == 1 && heldRoles.remove(role)) {
      store.change(new RevokeRole("u", role));
    } else if (choice < 8) {
      store.change(new GrantRole("u", role));
      heldRoles.add(role);
    } else if (grants.size() > 9) {
      Grant grant = pick(List.copyOf(grants.keySet()));
      Span span = grant.span();
      store.change(new RevokePermission(grant.role(), bytes(span.key()), bytes(span.end())));
      grants.remove(grant);
    } else {
      Span span = randomSpan();
      Permission.Type type = pick(List.of(READ, WRITE, READWRITE));
      KvError error =
          store.attempt(new GrantPermission(role, permission(type, span.key(), span.end())));
      assertThat(error == null).isEqualTo(span.contains(span.key()));
      if (error == null) {
        grants.put(new Grant(role, span), type);
      }
    }
  }

  private boolean permits(Permission.Type type, Span span) {
    return KEYS.stream()
        .filter(key -> span.contains(key) || key.equals(span.key()))
        .allMatch(key ->
            grants.entrySet().stream()
                .filter(grant -> grant.getValue() == type || grant.getValue() == READWRITE)
                .map(Map.Entry::getKey)
                .anyMatch(grant -> heldRoles.contains(grant.role()) && grant.span().contains(key)));
  }

  private boolean permitsLease(Permission.Type type) {
    return store.machine.reader().leaseKeys(LEASE).stream()
        .allMatch(key -> permits(type, new Span(new String(key, UTF_8), "")));
  }

  private Case randomCase(int depth) {
    Span span = randomSpan();
    boolean prevKv = random.nextBoolean();
    RequestOp.Builder op = RequestOp.newBuilder();
    boolean permitted =
        switch (random.nextInt(depth == 0 ? 3 : 4)) {
          case 0 -> {
            op.setRequestRange(Commands.range(span.key(), span.end(), 0));
            yield permits(READ, span);
          }
          case 1 -> {
            Span key = new Span(span.key(), "");
            long lease = random.nextInt(2) * LEASE;
            op.setRequestPut(Commands.put(key.key(), "", lease).toBuilder().setPrevKv(prevKv));
            yield permits(WRITE, key)
                && (!prevKv || permits(READ, key))
                && (lease == 0 || permitsLease(WRITE));
          }
          case 2 -> {
            op.getRequestDeleteRangeBuilder()
                .setKey(bytes(span.key()))
                .setRangeEnd(bytes(span.end()))
                .setPrevKv(prevKv);
            yield permits(WRITE, span) && (!prevKv || permits(READ, span));
          }
          default -> {
            Case success = randomCase(depth - 1);
            Case failure = randomCase(depth - 1);
            op.getRequestTxnBuilder()
                .addCompare(
                    Compare.newBuilder().setKey(bytes(span.key())).setRangeEnd(bytes(span.end())))
                .addSuccess(success.op())
                .addFailure(failure.op());
            yield permits(READ, span) && success.permitted() && failure.permitted();
          }
        };
    return new Case(op.build(), permitted);
  }
}
