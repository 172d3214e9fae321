package dev.trimaran.operations.importer.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.RunningCommand;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.operations.importer.model.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Imports between two in-process caches. {@link RedisImportIT} uses Redis and Valkey. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RedisImportTest {

  @TempDir private Path directory = Path.of("");
  private final InProcessCache source = new InProcessCache();
  private final InProcessCache target = new InProcessCache();

  @AfterEach
  void stop() {
    source.close();
    target.close();
  }

  private RunningCommand start(String flags) throws IOException {
    return start(source.address, target.address, flags);
  }

  private RunningCommand start(String from, String to, String flags) throws IOException {
    return new RunningCommand(
        "import redis://%s --endpoint %s --state %s%s"
            .formatted(from, to, directory.resolve("state"), flags));
  }

  private RunningCommand follow() throws IOException {
    return start(" --follow").awaitNote("following changes");
  }

  private void assertEqualContents() {
    assertThat(Contents.of(target.client)).isNotEmpty().isEqualTo(Contents.of(source.client));
  }

  @Test
  void overwriteChangesOnlyTheKeysThatDiffer() throws IOException {
    source.client.run("MSET same 1 value 1 ttl 1 missing 1", "SADD set a b");
    target.client.run("MSET same 1 value 2 extra 1", "SET ttl 1 EX 9999", "SADD set b a");
    target.client.call("FUNCTION", "LOAD", SampleData.LIBRARY);
    start("").assertFails(4, "already has data");
    assertThat(target.client.run("GET value")).isEqualTo("2");

    assertThat(start(" --overwrite -o json").assertSucceeds())
        .contains("\"keys_written_or_deleted\":4", "\"keys_compared\":5");
    assertEqualContents();
  }

  @Test
  void followsWritesAFlushAndALostConnection() throws IOException {
    source.client.run("MSET flushed 1 other 2");
    RunningCommand command = follow();
    source.client.run("FLUSHALL", "SELECT 5", "SET late 1");
    target.client.run("SELECT 5");
    command.await(() -> target.client.run("GET late").equals("1"));
    source.client.run("CLIENT KILL TYPE pubsub", "SET unseen 1");
    command.await(() -> target.client.run("GET unseen").equals("1"));
    target.client.run("CLIENT KILL TYPE normal");
    source.client.run("DEL late");
    command.cutOver().assertSucceeds();
    assertEqualContents();
  }

  @Test
  void verificationReportsDifferencesAndOnlyOverwriteRepairsThem() throws IOException {
    source.client.run("MSET value 1 ttl 1 missing 1");
    RunningCommand command = follow();
    target.client.run("MSET value 2 extra 1", "EXPIRE ttl 9999", "DEL missing");
    assertThat(command.cutOver().assertFails(1, "differ"))
        .contains(
            "key \"value\" in database 0: different value",
            "key \"ttl\" in database 0: different expiry time",
            "key \"missing\" in database 0: missing in the target",
            "key \"extra\" in database 0: only in the target");

    start("").assertFails(4, "another client has written", "--overwrite");
    assertThat(target.client.run("GET extra")).isEqualTo("1");
    start(" --overwrite").assertSucceeds();
    assertEqualContents();
    start("").assertFails(4, "already has data");
  }

  @Test
  void anImportDoesNotResumeIntoAnotherProcessAtTheSameAddress() throws IOException {
    source.client.run("SET a 1");
    RunningCommand command = follow();
    target.client.run("SET other 1");
    command.cutOver().assertFails(1, "differ");
    Path state = directory.resolve("state");
    Files.writeString(
        state, Files.readString(state).replace(target.client.info("run_id"), "earlier"));
    start("").assertFails(4, "restarted or replaced");
    assertThat(target.client.run("GET other")).isEqualTo("1");
    start(" --overwrite").assertSucceeds();
  }

  @Test
  void aSecondPassDoesNotUndoTheWritesOfAnotherClient() throws IOException {
    source.client.run("SET a 1");
    RunningCommand command = follow();
    target.client.call("EVAL", "redis.call('SET', 'other', 1)", "0");
    source.client.run("FLUSHALL");

    command.assertFails(1, "another client has written", "--overwrite");
    assertThat(target.client.run("GET other")).isEqualTo("1");
  }

  @Test
  void theStatisticsOfARestartedNodeDoNotPreventResuming() throws IOException {
    try (var restarted = new InProcessCache()) {
      restarted.client.run("SET replayed 1");
      source.client.run("MSET a 1 b 2");
      String nodes = target.address + "," + restarted.address;
      RunningCommand command =
          start(source.address, nodes, " --follow").awaitNote("following changes");
      target.client.run("UNLINK a");
      command.cutOver().assertFails(1, "differ");
      Path state = directory.resolve("state");
      Files.writeString(
          state, Files.readString(state).replace(restarted.client.info("run_id"), "earlier"));

      start(source.address, nodes, "").assertSucceeds();
      assertEqualContents();
    }
  }

  @Test
  void aValueLargerThanABatchIsCopied() throws IOException {
    source.client.run("MSET a 1 b 2", "SETRANGE large " + KeyPass.MAX_BATCH_BYTES + " end");
    start("").assertSucceeds();
    assertThat(target.client.run("GETRANGE large -3 -1")).isEqualTo("end");
  }

  @Test
  void fallsBackToAFullScanWhenTooManyKeysChange() {
    var redis =
        new Source(
            Service.CACHE,
            new ServiceConfig(List.of(source.address), Credentials.NONE, Duration.ofMinutes(1)),
            Optional.empty());
    try (var nodes = new SourceNodes(List.of(source.address), redis);
        var changes = new ChangedKeys(1000)) {
      nodes.connect();
      changes.subscribe(nodes);
      changes.beginPass();
      source.client.repeat(20, "SET one #");
      changes.poll();
      assertThat(changes.take()).hasSize(1);
      assertThat(changes.needsPass()).isFalse();
      source.client.repeat(20, "SET key# #");
      changes.poll();
      assertThat(changes.take()).isEmpty();
      assertThat(changes.needsPass()).isTrue();
    }
  }

  @Test
  void aFullTargetIsReported() throws IOException {
    source.client.repeat(3000, "SET key# " + "x".repeat(1000));
    source.client.call("FUNCTION", "LOAD", SampleData.LIBRARY);
    target.client.run("CONFIG SET maxmemory 1mb maxmemory-policy noeviction");
    start("").assertFails(1, "the target is out of memory", "key \"key", "add --overwrite");
    target.client.run("CONFIG SET maxmemory-policy allkeys-lru");
    start("").assertFails(1, "is evicting keys");
  }

  @Test
  void unusableSourcesAndTargetsAreRejectedBeforeTheFirstWrite() throws IOException {
    source.client.run("SET a 1", "SELECT 9", "SET b 1");
    start(source.address, source.address, " --overwrite").assertFails(2, "is also the target");
    start(source.address + "/3", target.address, "").assertFails(2, "all databases");
    try (var small = new InProcessCache(2)) {
      start(source.address, small.address, "").assertFails(1, "--cache-databases 10");
      assertThat(small.client.run("DBSIZE")).isEqualTo(0L);
    }
    source.client.run("CONFIG SET requirepass secret");
    start("").assertFails(6, "requires a password");
    start(":wrong@" + source.address, target.address, "").assertFails(6, "WRONGPASS");
    assertThat(directory).isEmptyDirectory();
  }

  /** Leaves an unfinished import whose target has the keys b and c. */
  private void interrupt(String from, String flags) throws IOException {
    source.client.run("MSET a 1 b 2 c 3");
    RunningCommand command =
        start(from, target.address, " --follow" + flags).awaitNote("following changes");
    target.client.run("UNLINK a");
    command.cutOver().assertFails(1, "differ");
  }

  @Test
  void aReplacedSourceIsAcceptedOnlyIfOverwriteIsAddedAfterTheError() throws IOException {
    try (var other = new InProcessCache()) {
      other.client.run("SET unrelated 1");
      String both = source.address + "," + other.address;
      interrupt(both, " --overwrite");
      source.close();
      for (int run = 0; run < 2; run++) {
        start(both, target.address, " --overwrite")
            .assertFails(4, "been replaced", "delete " + directory);
      }
      start(both, target.address, "").assertFails(4, "only copy", "with --overwrite");
      assertThat(target.client.run("EXISTS b c")).isEqualTo(2L);
      start(both, target.address, " --overwrite").assertSucceeds();
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void aReconnectionDoesNotSwitchToAnotherServer() throws IOException {
    try (var other = new InProcessCache()) {
      source.client.run("SET a 1");
      RunningCommand command =
          start(source.address + "," + other.address, target.address, " --follow")
              .awaitNote("following changes");
      source.close();
      command.assertFails(1, "been replaced");
      assertThat(target.client.run("GET a")).isEqualTo("1");
    }
  }

  @Test
  void anEmptySourceIsRejectedEvenWithOverwrite() throws IOException {
    interrupt(source.address, "");
    source.client.run("FLUSHALL");
    start("").assertFails(4, "is empty");
    Files.delete(directory.resolve("state"));
    start(" --overwrite").assertFails(4, "is empty");
    assertThat(target.client.run("DBSIZE")).isEqualTo(2L);
  }

  @Test
  void resumesFromAnOldStateFileUnlessTheSourceHasRestarted() throws IOException {
    source.client.run("SET a 1");
    target.client.call("RESTORE", "deleted", "0", source.client.run("DUMP a").toString());
    String old =
        "format=trimaran-import-1\nsource=%s\ntarget=%s\nother-writes.%s=0\n"
            .formatted(source.address, target.address, target.client.info("run_id"));
    Path state = Files.writeString(directory.resolve("state"), old);
    Files.setLastModifiedTime(state, FileTime.from(Instant.EPOCH));
    start("").assertFails(4, "has restarted");
    start("").assertFails(4, "has restarted");
    Files.writeString(state, old);
    start("").assertSucceeds();
    assertEqualContents();
  }

  @Test
  void keysAndLibrariesOfOtherClientsSurviveWhateverCommandWroteThem() throws IOException {
    interrupt(source.address, "");
    target.client.call("RESTORE", "other", "0", source.client.run("DUMP a").toString());
    start("").assertFails(1, "another client has written the key \"other\"");
    assertThat(target.client.run("UNLINK other")).isEqualTo(1L);

    RunningCommand command = follow();
    target.client.call("FUNCTION", "LOAD", SampleData.LIBRARY);
    command.cutOver().assertFails(1, "another client has written the function library");
    assertThat(target.client.list("FUNCTION", "LIST")).hasSize(1);
  }

  @Test
  void aChangeInTheSourceDoesNotDeleteAnotherClientsKeyOfTheSameName() throws IOException {
    RunningCommand command = follow();
    target.client.run("SELECT 4", "SET name mine");
    source.client.run("SET name 1");
    command.cutOver().assertFails(1, "another client has written the key \"name\" in database 4");
    assertThat(target.client.run("GET name")).isEqualTo("mine");
  }

  @Test
  void importsFromAManagedServiceWithRestrictedCommands() throws IOException {
    source.client.run(
        "SET a 1", "HSET b c d", "SETRANGE large " + KeyPass.MAX_BATCH_BYTES + " end");
    try (var managed = new AlteredServer(source.address)) {
      managed.replies.put(
          "(FUNCTION|CLIENT|MEMORY|COMMAND|CONFIG|SELECT) .*|DUMP large",
          () -> AlteredServer.UNKNOWN);
      managed.replies.put("INFO .*", () -> "# Server\r\nredis_version:7.1\r\nrun_id:0\r\n");
      start(managed.address, target.address, " --follow")
          .assertFails(1, "CLIENT ID", "without --follow");
      assertThat(directory).isEmptyDirectory();
      assertThat(start(managed.address + "/0", target.address, "").assertSucceeds())
          .contains("function libraries were not copied");
      assertEqualContents();
    }
  }

  @Test
  void aLargeSetIsCopiedOnlyWhileNoMemberHasATtl() throws IOException {
    source.client.run("SET plain 1");
    source.client.repeat(20, "SADD large #" + "x".repeat(300_000));
    AtomicInteger pagesBeforeTtl = new AtomicInteger(Integer.MAX_VALUE);
    try (var current = new AlteredServer(source.address)) {
      current.computedReplies.put(
          "SPEXPIRETIME",
          words ->
              Collections.nCopies(
                  words.length - 4, pagesBeforeTtl.getAndDecrement() > 0 ? -1 : 4102444800000L));
      start(current.address, target.address, "").assertSucceeds();
      assertEqualContents();

      pagesBeforeTtl.set(1);
      start(current.address, target.address, " --overwrite")
          .assertFails(1, "key \"large\"", "set with member TTLs", "--skip-unsupported");
      assertThat(
              start(current.address, target.address, " --overwrite --skip-unsupported")
                  .assertSucceeds())
          .contains("set with member TTLs");
      assertThat(target.client.list("KEYS", "*")).isEqualTo(List.of("plain"));
    }
  }

  @Test
  void databaseZeroInAUrlDoesNotOverwriteTheOtherDatabases() throws IOException {
    source.client.run("SET a 1", "SELECT 1", "SET b 1");
    RunningCommand command = start(source.address + "/0", target.address, "");
    command.assertSucceeds();
    assertThat(command.err()).contains("copies all databases");
    start(source.address + "/0", target.address, " --overwrite").assertFails(2, "all databases");
  }
}
