package dev.trimaran.events.node.vault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.core.model.EventId;
import dev.trimaran.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests keys, encrypted envelopes, and the state machine that stores the keys. */
class VaultTest {

  private static final String FIRST = "0a".repeat(32);
  private static final String SECOND = "0b".repeat(32);
  private static final EventId EVENT = new EventId(1, 2);

  private static DataKey key(long id) {
    return new DataKey(new KeyId(id, id), AesGcm.key(AesGcm.random(32)));
  }

  private static WrappedKey wrapped(long id) {
    return MasterKeys.parse(List.of(FIRST)).wrap(key(id));
  }

  private static KeyOutcome apply(KeyMachine machine, KeyCommand command) {
    return machine.apply(1, 1, command.encode());
  }

  @Test
  void decryptionRequiresTheSameKeySubjectAndEventId() throws GeneralSecurityException {
    DataKey key = key(1);
    byte[] text = "text".getBytes(UTF_8);
    byte[] sealed = Envelope.seal(key, "anna", EVENT, text);
    assertThat(Envelope.isSealed(sealed)).isTrue();
    assertThat(Envelope.isSealed(text)).isFalse();
    assertThat(Envelope.key(sealed)).isEqualTo(key.id());
    assertThat(Envelope.open(key, "anna", EVENT, sealed)).isEqualTo(text);
    assertThat(Envelope.seal(key, "anna", EVENT, text)).as("another nonce").isNotEqualTo(sealed);
    assertThatThrownBy(() -> Envelope.open(key, "bert", EVENT, sealed))
        .isInstanceOf(GeneralSecurityException.class);
    assertThatThrownBy(() -> Envelope.open(key, "anna", new EventId(1, 3), sealed))
        .isInstanceOf(GeneralSecurityException.class);
    assertThatThrownBy(() -> Envelope.open(key(1), "anna", EVENT, sealed))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void masterKeysRotateAndAreNeverPrinted() throws IOException {
    MasterKeys old = MasterKeys.parse(List.of("# ours", "", FIRST));
    MasterKeys both = MasterKeys.parse(List.of(SECOND, FIRST));
    DataKey key = key(1);
    WrappedKey before = old.wrap(key);
    assertThat(both.unwrap(before).key()).isEqualTo(key.key());
    assertThat(both.isCurrent(before)).isFalse();
    WrappedKey after = both.wrap(key);
    assertThat(both.isCurrent(after)).isTrue();
    assertThatThrownBy(() -> old.unwrap(after))
        .hasMessageContaining("wrapped by the master key with fingerprint");
    assertThat(both.toString()).doesNotContain(FIRST).doesNotContain(SECOND);
    assertThat(key.toString()).doesNotContain("SecretKey");
    String wrong = FIRST + "0";
    assertThatThrownBy(() -> MasterKeys.parse(List.of(wrong)))
        .hasMessageContaining("line 1 is not a key")
        .hasMessageNotContaining(wrong);
    assertThatThrownBy(() -> MasterKeys.parse(List.of("# none")))
        .hasMessageContaining("there is no key");
  }

  @Test
  void keysOfANewerReleaseAreRefused() {
    KeyMachine machine = new KeyMachine(2, () -> {});
    byte[] newer = new KeyCommand.Erase("anna").encode();
    newer[0] |= 0x10;
    assertThatThrownBy(() -> machine.apply(7, 1, newer))
        .hasMessageContaining("command 7 in the log of encryption keys")
        .hasMessageContaining("version 2")
        .hasMessageContaining("start this node with that release");
    var snapshot = new ByteArrayInputStream(new byte[] {0, 0, 0, 1, 0x10});
    assertThatThrownBy(() -> machine.restore(snapshot))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("version 2");
  }

  @Test
  void anErasedKeyCannotBeReusedButItsSubjectCanGetANewKey() throws IOException {
    AtomicInteger erasures = new AtomicInteger();
    KeyMachine machine = new KeyMachine(2, erasures::incrementAndGet);
    WrappedKey anna = wrapped(1);
    assertThat(apply(machine, new KeyCommand.Assign("anna", anna))).isEqualTo(KeyOutcome.DONE);
    assertThat(apply(machine, new KeyCommand.Assign("anna", wrapped(2))))
        .isEqualTo(KeyOutcome.DONE);
    assertThat(machine.key("anna")).as("the first stays").isNotNull();
    assertThat(machine.all().getFirst().getValue().id()).isEqualTo(anna.id());
    assertThat(apply(machine, new KeyCommand.Assign("bert", wrapped(3))))
        .isEqualTo(KeyOutcome.DONE);
    assertThat(apply(machine, new KeyCommand.Assign("carl", wrapped(4))))
        .isEqualTo(KeyOutcome.FULL);
    assertThat(apply(machine, new KeyCommand.Erase("carl"))).isEqualTo(KeyOutcome.ABSENT);
    assertThat(erasures).hasValue(0);
    assertThat(apply(machine, new KeyCommand.Erase("anna"))).isEqualTo(KeyOutcome.DONE);
    assertThat(erasures).hasValue(1);

    KeyMachine restored = new KeyMachine(2, erasures::incrementAndGet);
    restored.restore(new ByteArrayInputStream(bytes(machine.snapshot())));
    assertThat(erasures).as("nobody knows how far it was").hasValue(2);
    assertThat(restored.isDeleted(anna.id())).isTrue();
    assertThat(restored.key("bert")).isNotNull();
    assertThat(apply(restored, new KeyCommand.Assign("anna", anna))).isEqualTo(KeyOutcome.ERASED);
    assertThat(apply(restored, new KeyCommand.Rewrap("anna", anna))).isEqualTo(KeyOutcome.ABSENT);
    assertThat(apply(restored, new KeyCommand.Assign("anna", wrapped(5))))
        .isEqualTo(KeyOutcome.DONE);
  }

  @Test
  void importedKeysCoexistWithGeneratedKeys() throws IOException {
    KeyMachine machine = new KeyMachine(3, () -> {});
    WrappedKey old = wrapped(1);
    WrappedKey drawn = wrapped(2);
    assertThat(apply(machine, new KeyCommand.Assign("anna", drawn))).isEqualTo(KeyOutcome.DONE);
    for (int i = 0; i < 2; i++) {
      assertThat(apply(machine, new KeyCommand.Import("anna", old))).isEqualTo(KeyOutcome.DONE);
    }
    KeyMachine restored = new KeyMachine(3, () -> {});
    restored.restore(new ByteArrayInputStream(bytes(machine.snapshot())));
    for (KeyMachine each : List.of(machine, restored)) {
      assertThat(each.key("anna")).as("encrypts").extracting("id").isEqualTo(drawn.id());
      assertThat(each.key("anna", old.id())).as("decrypts").isNotNull();
      assertThat(each.all()).hasSize(2);
      assertThat(apply(each, new KeyCommand.Rewrap("anna", old))).isEqualTo(KeyOutcome.DONE);
      assertThat(apply(each, new KeyCommand.Import("bert", wrapped(3)))).isEqualTo(KeyOutcome.DONE);
      assertThat(apply(each, new KeyCommand.Import("bert", wrapped(4)))).isEqualTo(KeyOutcome.FULL);
      assertThat(apply(each, new KeyCommand.Erase("anna"))).isEqualTo(KeyOutcome.DONE);
      assertThat(each.isDeleted(old.id())).isTrue();
      assertThat(each.isDeleted(drawn.id())).isTrue();
      assertThat(each.all()).hasSize(1);
    }
  }

  @Test
  void anImportDoesNotRestoreTheKeyOfAnErasedSubject() throws IOException {
    KeyMachine machine = new KeyMachine(9, () -> {});
    assertThat(apply(machine, new KeyCommand.Erase("anna"))).isEqualTo(KeyOutcome.ABSENT);
    KeyMachine restored = new KeyMachine(9, () -> {});
    restored.restore(new ByteArrayInputStream(bytes(machine.snapshot())));
    for (KeyMachine each : List.of(machine, restored)) {
      WrappedKey old = wrapped(1);
      assertThat(apply(each, new KeyCommand.Import("anna", old))).isEqualTo(KeyOutcome.ERASED);
      assertThat(apply(each, new KeyCommand.Assign("anna", wrapped(2)))).isEqualTo(KeyOutcome.DONE);
      assertThat(apply(each, new KeyCommand.Import("anna", old))).isEqualTo(KeyOutcome.ERASED);
    }
  }

  @Test
  void restoresManySubjectsFromASnapshot() throws IOException {
    KeyMachine machine = new KeyMachine(5000, () -> {});
    for (int i = 0; i < 3000; i++) {
      assertThat(apply(machine, new KeyCommand.Assign("subject-" + i, wrapped(i))))
          .isEqualTo(KeyOutcome.DONE);
    }
    KeyMachine restored = new KeyMachine(5000, () -> {});
    restored.restore(new ByteArrayInputStream(bytes(machine.snapshot())));
    assertThat(restored.all()).hasSize(3000);
  }

  private static byte[] bytes(StateMachine.Snapshot snapshot) {
    var out = new ByteArrayOutputStream();
    for (byte[] chunk = snapshot.next(); chunk.length > 0; chunk = snapshot.next()) {
      out.writeBytes(chunk);
    }
    return out.toByteArray();
  }

  @Test
  void readsTheSubjectOnlyFromATopLevelMetadataField() {
    assertThat(subject("{\"a\":1,\"$subject\":\"anna\"}")).isEqualTo("anna");
    assertThat(subject("{\"a\":{\"$subject\":\"anna\"}}")).isNull();
    assertThat(subject("{\"a\":\"\\\"$subject\\\"\"}")).isNull();
    assertThat(subject("\"$subject\"")).isNull();
    assertThat(subject("")).isNull();
    assertThat(subject("{\"$subject\":null}")).isNull();
    assertThatThrownBy(() -> subject("{\"$subject\":7}")).hasMessageContaining("must be a string");
    for (String bad : List.of("{\"$subject\":", "{\"$subject\":\"anna\",\"load\":NaN}")) {
      assertThatThrownBy(() -> subject(bad))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("is not valid JSON");
      assertThat(SubjectDocument.storedSubject(bad.getBytes(UTF_8))).as("reads go on").isNull();
    }
    assertThat(subject("{\"load\":NaN}")).as("of nobody").isNull();
  }

  /** RFC 8259, section 7: any character may be escaped. */
  @Test
  void recognizesASubjectFieldWithUnicodeEscapes() {
    List<String> keys =
        List.of(
            "\\u0024subject",
            "$\\u0073ubject",
            "$subjec\\u0074",
            "\\u0024\\u0073\\u0075\\u0062\\u006a\\u0065\\u0063\\u0074",
            "\\u0024sub\\u006Aect");
    for (String key : keys) {
      String metadata = "{\"a\":\"C:\\\\\",\"" + key + "\":\"anna\"}";
      assertThat(subject(metadata)).as(key).isEqualTo("anna");
      assertThat(SubjectDocument.storedSubject(metadata.getBytes(UTF_8))).as(key).isEqualTo("anna");
      String shredded = new String(SubjectDocument.shredded(metadata.getBytes(UTF_8)), UTF_8);
      assertThat(shredded).as(key).contains("\"$shredded\":true");
    }
    for (String other : List.of("\\u0025subject", "\\\\u0024subject", "$subject\\u0020")) {
      assertThat(subject("{\"" + other + "\":\"anna\"}")).as(other).isNull();
    }
    for (String noJson : List.of("\"\\", "\"\\u002", "\"\\u00zzsubject\"", "\"$subject")) {
      assertThat(subject(noJson)).as("of nobody").isNull();
    }
  }

  private static @org.jspecify.annotations.Nullable String subject(String metadata) {
    return SubjectDocument.subject(metadata.getBytes(UTF_8));
  }
}
