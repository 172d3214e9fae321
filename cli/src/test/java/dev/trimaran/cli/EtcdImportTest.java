package dev.trimaran.cli;

import static dev.trimaran.cli.KvFixtures.ZERO;
import static dev.trimaran.cli.KvFixtures.compact;
import static dev.trimaran.cli.KvFixtures.contents;
import static dev.trimaran.cli.KvFixtures.delete;
import static dev.trimaran.cli.KvFixtures.fill;
import static dev.trimaran.cli.KvFixtures.grant;
import static dev.trimaran.cli.KvFixtures.put;
import static dev.trimaran.raft.client.KvClient.bytes;
import static dev.trimaran.raft.client.KvClient.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports from one key-value store in this process into another. */
@Tag("slow")
class EtcdImportTest {

  @TempDir private Path directory = Path.of("");

  private final ScriptedImport script = new ScriptedImport();

  @SuppressWarnings("NullAway.Init")
  private InProcessCluster source;

  @SuppressWarnings("NullAway.Init")
  private InProcessCluster target;

  @BeforeEach
  void start() throws IOException {
    source = InProcessCluster.keyValueStore(directory);
    target = InProcessCluster.keyValueStore(directory);
    fill(source.client(), "key", 300);
  }

  @AfterEach
  void stop() {
    source.close();
    target.close();
  }

  @Test
  void followsChangesAndOverwritesOnlyOnRequest() {
    grant(source.client(), 5, 600);
    script.beforeCopy =
        () -> {
          join(source.client().put("compacted", "v"));
          compact(source.client());
        };
    script.beforeCutover =
        () -> {
          put(source.client(), ZERO, bytes("leased"), 5);
          delete(source.client(), "key-000002");
        };
    Invocation ran = run("--follow");
    assertSucceeds(ran);
    assertThat(ran.err()).contains("has compacted");

    join(target.client().put("own", "value"));
    assertRejected(run(""), 4, "already has data");
    assertRejected(run("--translate 1"), 2, "--translate does not apply");
    assertRejected(run("etcd://" + target.addresses(), "--overwrite"), 2, "is also the target");
    assertThat(contents(target.client())).containsKey(bytes("own"));
    assertSucceeds(run("--overwrite"));
  }

  @Test
  void losesNoChangeWhenTheBufferOfTheWatchOverflows() {
    var written = new CompletableFuture<Boolean>();
    script.beforeCopy = () -> join(source.client().put("opens the watch", ""));
    script.whileStalled =
        () -> {
          for (int i = 0; i < 12; i++) {
            put(source.client(), bytes("large-" + i), ByteString.copyFrom(new byte[1 << 20]), 0);
          }
          written.complete(true);
        };
    script.beforeCutover = () -> Await.until("the large values are written", written::isDone);
    assertSucceeds(run("--follow"));
  }

  @Test
  void reportsDifferencesAndKeepsTheWritesOfOtherClients() {
    grant(source.client(), 5, 600);
    script.beforeCutover =
        () -> {
          join(target.client().put("key-000001", "changed"));
          delete(target.client(), "key-000002");
          put(target.client(), bytes("key-000003"), bytes("value-3"), 5);
          put(target.client(), ByteString.fromHex("ff00"), bytes(""), 0);
          join(source.client().put("later", "v"));
        };
    Invocation ran = run("--follow");
    assertThat(ran.exit()).isOne();
    assertThat(ran.out())
        .contains(
            "differences (4)",
            "key \"key-000001\": the values differ",
            "key \"key-000002\": missing from the target",
            "key \"key-000003\": the leases differ",
            "key \"\\xff\\x00\": only in the target")
        .doesNotContain("complete");
    assertRejected(run(""), 4, "another client has written the key \"key-000001\"");
    assertSucceeds(run("--overwrite"));
  }

  @Test
  void adaptsToTheLimitsOfTheTargetAndResumes() throws IOException {
    interrupt();
    assertRejected(run(""), 1, "--skip-unsupported");
    Invocation skipping = run("--skip-unsupported");
    assertThat(skipping.exit()).as(skipping.err()).isZero();
    assertThat(skipping.err()).contains("resuming");
    assertThat(skipping.out()).contains("skipped (1)", "except for the skipped data");
    assertThat(contents(target.client())).hasSize(300);
  }

  @Test
  void explainsAFullTarget() throws IOException {
    target.recreate("--quota-bytes=1048576");
    put(source.client(), bytes("large"), ByteString.copyFrom(new byte[1 << 20]), 0);
    assertRejected(run(""), 1, "raise the target's --quota-bytes");
  }

  @Test
  void doesNotResumeOverAnotherClientsKey() throws IOException {
    interrupt();
    join(target.client().put("own", "value"));
    assertRejected(run("--skip-unsupported"), 4, "another client has written the key \"own\"");
    assertThat(contents(target.client())).containsKey(bytes("own"));
  }

  @Test
  void doesNotResumeIntoARecreatedTarget() throws IOException {
    interrupt();
    target.recreate();
    join(target.client().put("key-000001", "own"));
    assertRejected(run(""), 4, "the target has been recreated");
    assertThat(contents(target.client())).hasSize(1);
  }

  @Test
  void doesNotResumeFromARecreatedSource() throws IOException {
    interrupt();
    source.recreate();
    assertRejected(run(""), 4, "the source has been recreated");
    fill(source.client(), "other", 1000); // The revision is now higher than before.
    assertRejected(run(""), 4, "has another history");
    assertThat(contents(target.client())).containsKey(bytes("key-000001"));
    assertSucceeds(run("--overwrite"));
  }

  @Test
  void keepsTheLeasesAndKeysOfOtherClientsDuringAnImport() {
    script.beforeCutover =
        () -> {
          grant(target.client(), 9, 600);
          put(target.client(), bytes("lock"), bytes("mine"), 9);
        };
    assertRejected(run("--follow"), 1, "differ");
    assertThat(contents(target.client())).containsKey(bytes("lock"));

    delete(target.client(), "lock");
    script.beforeCopy = () -> join(target.client().put("own", "value"));
    assertRejected(run(""), 1, "another client has written the key \"own\"");

    delete(target.client(), "own");
    script.beforeCutover =
        () -> {
          join(target.client().put("key-000001", "mine"));
          delete(source.client(), "key-000001");
        };
    assertRejected(run("--follow"), 1, "another client has written the key \"key-000001\"");

    delete(target.client(), "key-000001");
    grant(source.client(), 9, 900);
    assertRejected(run(""), 1, "another client has written the lease 9");
    assertThat(KvFixtures.leases(target.client())).containsEntry(9L, 600L);
  }

  @Test
  void resumesFromAStateFileInTheOldFormat() throws IOException {
    script.beforeCutover = () -> delete(target.client(), "key-000002");
    assertRejected(run("--follow"), 1, "differ");
    Path state = directory.resolve("state");
    Files.delete(directory.resolve("state.owned"));
    String old =
        Files.readString(state).replaceAll("(?m)^(source-|owned-).*$", "")
            + "target-revision="
            + join(target.client().get("any")).getHeader().getRevision();
    Files.writeString(state, old + "\nsource-revision=99");
    assertRejected(run(""), 4, "its revision fell from 99");
    Files.writeString(state, old + "\nsource-revision=2");
    delete(source.client(), "key-000001");
    assertSucceeds(run(""));
  }

  @Test
  void aBackupIsNotReplacedByAnEmptiedOrRecreatedStore() throws IOException {
    String backup = "backup --no-events --to " + directory.resolve("backup");
    source.attempt(backup).success();
    join(source.client().put("key-000000", "changed"));
    compact(source.client());
    source.attempt(backup).success();
    source.attempt("kv del key --prefix").success();
    source.attempt(backup).assertFails(4, "the previous backup has 300");
    source.recreate();
    fill(source.client(), "other", 1000);
    source.attempt(backup).assertFails(4, "before it was wiped");
  }

  @Test
  void connectsToTheSourceWithMutualTls() throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("test CA");
    Path ca = directory.resolve("ca.crt");
    authority.writeCertificate(ca);
    authority.issue(CertificateRequest.node("node", "127.0.0.1")).write(directory, "node");
    authority.issue(CertificateRequest.client("importer")).write(directory, "importer");
    String node = directory.resolve("node").toString();
    source.restart(
        "--tls-cert=" + node + ".crt",
        "--tls-key=" + node + ".key",
        "--tls-ca=" + ca,
        "--tls-client-auth=required");
    String importer = directory.resolve("importer").toString();
    String identity = "--source-cert " + importer + ".crt --source-key " + importer + ".key";

    assertThat(run("https://" + source.addresses(), identity).err()).contains("--source-cacert");
    assertThat(run("--source-cacert " + ca).err()).contains("--source-cert and --source-key");
    Invocation ran = run(identity + " --source-cacert " + ca);
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(contents(target.client())).hasSize(300);
  }

  /** Leaves an unfinished import, which has stopped at a value that is too large for the target. */
  private void interrupt() throws IOException {
    target.recreate("--max-txn-ops=50", "--max-request-bytes=4096");
    put(source.client(), bytes("large"), ByteString.copyFrom(new byte[5000]), 0);
    assertRejected(run(""), 1, "cannot import the key \"large\"");
  }

  private Invocation run(String options) {
    return run("etcd://" + source.addresses(), options);
  }

  private Invocation run(String url, String options) {
    return script.run(
        "import %s --endpoints %s --state %s %s"
            .formatted(url, target.addresses(), directory.resolve("state"), options));
  }

  private void assertSucceeds(Invocation ran) {
    ScriptedImport.assertEqual(ran, source.client(), target.client());
    assertThat(directory.resolve("state")).doesNotExist();
  }

  private static void assertRejected(Invocation ran, int exit, String message) {
    assertThat(ran.err()).contains(message);
    assertThat(ran.exit()).isEqualTo(exit);
  }
}
