package dev.trimaran.raft.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A state machine, with shortcuts for managing users and for applying commands as a user. */
final class AuthFixture {

  /** Well-formed bcrypt hashes. The state machine never verifies a password. */
  static final String HASH = "$2a$04$" + "a".repeat(53);

  static final String OTHER_HASH = "$2a$04$" + "b".repeat(53);
  static final ByteString KEY = bytes("k".repeat(AuthState.TOKEN_KEY_BYTES));
  static final ByteString OTHER_KEY = bytes("o".repeat(AuthState.TOKEN_KEY_BYTES));
  static final Caller ROOT = Caller.ofCertificate("root");

  final KvMachine machine;

  AuthFixture(KvMachine machine) {
    this.machine = machine;
  }

  static AuthFixture unused() {
    return new AuthFixture(new KvMachine(KvLimits.DEFAULT));
  }

  static AuthFixture enabled() {
    AuthFixture store = unused();
    store.change(new AuthChange.InitRoot(HASH, KEY));
    return store;
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  static Permission permission(Permission.Type type, String key, String end) {
    return Permission.newBuilder()
        .setPermType(type)
        .setKey(bytes(key))
        .setRangeEnd(bytes(end))
        .build();
  }

  AuthState auth() {
    return machine.reader().auth();
  }

  /** Applies a command, and checks that its result survives being stored in a client session. */
  @Nullable KvError apply(byte[] command) {
    KvResult result = machine.apply(1, 1, command);
    machine.batchApplied(1);
    assertThat(machine.decodeResult(result.encode()))
        .extracting(KvResult::revision, KvResult::response, KvResult::error)
        .containsExactly(result.revision(), result.response(), result.error());
    return result.error();
  }

  @Nullable KvError as(Caller caller, byte[] command) {
    return apply(KvCommand.asUser(caller, command));
  }

  @Nullable KvError attempt(AuthChange change) {
    return as(ROOT, KvCommand.auth(change));
  }

  void change(AuthChange... changes) {
    for (AuthChange change : changes) {
      assertThat(attempt(change)).as("%s", change).isNull();
    }
  }

  /** Adds a user and a role of the same name, and returns the user's login. */
  Caller addUser(String name, Permission... permissions) {
    change(
        new AuthChange.AddUser(name, HASH),
        new AuthChange.AddRole(name),
        new AuthChange.GrantRole(name, name));
    for (Permission permission : permissions) {
      change(new AuthChange.GrantPermission(name, permission));
    }
    return new Caller(name, auth().revision());
  }

  byte[] snapshot() {
    var bytes = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = machine.snapshot()) {
      for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
        bytes.writeBytes(chunk);
      }
    }
    return bytes.toByteArray();
  }

  void restore(byte[] snapshot) throws IOException {
    machine.restore(new ByteArrayInputStream(snapshot));
  }
}
