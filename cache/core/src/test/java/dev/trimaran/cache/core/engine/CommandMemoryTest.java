package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.Bytes;
import dev.trimaran.testsupport.Await;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on a node that has no free memory, and a value of about 1.5 MB of each type. */
@Tag("slow")
final class CommandMemoryTest {

  private static final String PADDING = "x".repeat(5000);
  private static final int ELEMENTS = 300;
  private static final int ROWS = 900;

  private final EngineHarness node = new EngineHarness();
  private final EngineHarness.User user = node.user();
  private boolean hasRoom = true;
  private long heldBytes;

  @BeforeEach
  void fill() {
    node.limits.clientLimit(8 << 20, bytes -> hasRoom);
    node.limits.account(bytes -> heldBytes += bytes, () -> 3);
    for (int i = 1; i <= ELEMENTS; i++) {
      for (String add :
          List.of(
              "APPEND string ",
              "RPUSH list ",
              "SADD set ",
              "ZADD zset # ",
              "HSET hash # ",
              "XADD stream # f ")) {
        user.run(add.replace("#", "" + i) + i + PADDING);
      }
    }
    user.run("SET target old");
    user.run("XGROUP CREATE stream new 0");
    user.run("XGROUP CREATE stream read 0");
    user.run("XREADGROUP GROUP read c STREAMS stream >");
    node.journalled.clear();
    hasRoom = false;
  }

  @AfterEach
  void allMemoryIsReleased() {
    assertThat(heldBytes).isZero();
  }

  private String digest() {
    return Digest.of(node.engine.databases()) + user.run("XINFO GROUPS stream");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COPY list target REPLACE",
        "MOVE string 1",
        "BITOP NOT target string",
        "SETRANGE target 2000000 x",
        "SUNIONSTORE target set",
        "SINTERSTORE target set set",
        "SDIFFSTORE target set none",
        "ZUNIONSTORE target 2 zset set",
        "ZINTERSTORE target 1 zset",
        "ZDIFFSTORE target 1 zset",
        "ZRANGESTORE target zset 0 -1",
        "GEORADIUS zset -180 -85 100 km STORE target",
        "SORT list ALPHA GET # STORE target",
        "SPOP set 299"
      })
  void aWriteThatDoesNotFitHasNoEffectButIsAppliedOnAReplica(String request) {
    String before = digest();
    assertThat(user.run(request)).startsWith("-OOM");
    assertThat(digest()).isEqualTo(before);
    assertThat(node.journalled).isEmpty();

    node.engine.routed().apply(0, Arguments.of(request.split(" ")));
    assertThat(digest()).isNotEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ZUNION 1 zset",
        "DUMP stream",
        "DUMP string",
        "SORT_RO set ALPHA",
        "LCS string target"
      })
  void aReadIsRejectedOnlyWhileItsTemporaryCopyDoesNotFit(String request) {
    assertThat(user.run(request)).startsWith("-OOM");
    hasRoom = true;
    assertThat(user.run(request)).doesNotStartWith("-");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GETDEL string",
        "SET string x GET",
        "LPOP list 300",
        "BLMPOP 0 1 list RIGHT COUNT 300",
        "SPOP set 300",
        "ZPOPMAX zset 300",
        "XREADGROUP GROUP new c STREAMS stream >",
        "XREADGROUP GROUP read c STREAMS stream 0",
        "XAUTOCLAIM stream read other 0 0 COUNT 300"
      })
  void aWriteWhoseReplyDoesNotFitHasNoEffect(String request) {
    String before = digest();
    Reply reply = new Reply(1 << 20);
    node.engine.request(user.client, Arguments.of(request.split(" ")), reply, node.nowMs);
    assertThat(new String(reply.array(), 0, reply.length(), StandardCharsets.UTF_8))
        .startsWith("-OOM");
    assertThat(digest()).isEqualTo(before);
    assertThat(node.journalled).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "SUNION set none set, *300 $",
    "SINTER set set, *300 $",
    "SDIFF set none, *300 $",
    "SDIFF set set, *0",
    "GEORADIUS zset -180 -85 100 km, *300 $",
    "ZREMRANGEBYRANK zset 1 -2, :298",
    "LTRIM list 0 0, +OK",
    "XTRIM stream MAXLEN 0, :300",
    "DEL string list set zset hash stream, :6",
    "FLUSHALL, +OK"
  })
  void streamedReadsAndDeletionsNeedNoFreeMemory(String request, String reply) {
    assertThat(user.run(request)).startsWith(reply);
  }

  @Test
  void theResultsOfATransactionTogetherMustFitOnTheReplicas() {
    hasRoom = true;
    node.limits.replicas(bytes -> bytes < 2_500_000);
    assertThat(user.run("ZUNIONSTORE target 1 zset")).startsWith("-OOM").contains("replica");
    List.of("MULTI", "COPY set a", "COPY set b").forEach(user::run);
    assertThat(user.run("EXEC")).startsWith("*2 :1 -OOM");
  }

  @Test
  void aLargeRequestNeedsRoomForItsChangeRecords() {
    assertThat(user.run("SET target " + PADDING.repeat(60))).startsWith("-OOM");
    node.limits.account(bytes -> {}, () -> 0);
    assertThat(user.run("SET target " + PADDING.repeat(60))).isEqualTo("+OK");
  }

  @Test
  void zaddNextToALargeMemberFailsWithoutFreeMemory() {
    hasRoom = true;
    user.run("ZADD large 1 " + PADDING.repeat(ELEMENTS));
    hasRoom = false;
    assertThat(user.run("ZADD large 2 small")).startsWith("-OOM");
  }

  @Test
  void execSkipsOnlyTheOutOfMemoryCommandAndDoesNotJournalIt() {
    hasRoom = true;
    List.of("MULTI", "SET a 1", "COPY list b", "SET c 1").forEach(user::run);
    hasRoom = false;
    assertThat(user.run("EXEC")).matches("\\*3 \\+OK -OOM .* \\+OK");
    assertThat(node.journalled).containsExactly("begin", "SET a 1", "SET c 1", "end");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTransactionOfPlainWritesThatDoesNotFitHasNoEffect(boolean isReplicaFull) {
    hasRoom = true;
    String before = digest();
    queueReplacementOfList();
    hasRoom = isReplicaFull;
    node.limits.replicas(bytes -> !isReplicaFull);
    assertThat(user.run("EXEC")).startsWith("-EXECABORT").contains("OOM");
    assertThat(digest()).isEqualTo(before);
    assertThat(node.journalled).isEmpty();
  }

  @Test
  void anAdmittedTransactionOfPlainWritesIsNotCheckedAgain() {
    hasRoom = true;
    queueReplacementOfList();
    node.limits.clientLimit(8 << 20, bytes -> node.journalled.isEmpty());
    node.limits.replicas(bytes -> node.journalled.isEmpty());
    assertThat(user.run("EXEC")).doesNotContain("OOM");
    assertThat(user.run("LLEN list")).isEqualTo(":" + ROWS);
  }

  private void queueReplacementOfList() {
    List.of("MULTI", "DEL list").forEach(user::run);
    for (int i = 0; i < ROWS; i++) {
      user.run("RPUSH list " + PADDING);
    }
  }

  @Test
  void writesExemptFromMaxmemoryAreStillLimitedByTheHeapBudget() {
    hasRoom = true;
    node.engine.databases().heapBudget(16 << 20, 0);
    user.run("MULTI");
    for (int i = 0; i < 100; i++) {
      user.run("SETRANGE " + i + " 200000 x");
    }
    assertThat(user.run("EXEC")).contains(":200001 -OOM");
    assertThat(node.engine.databases().usedBytes()).isLessThan(19 << 20);
    assertThat(user.run("XREADGROUP GROUP new c STREAMS stream >")).startsWith("-OOM");
    assertThat(user.run("XACK stream read 1")).isEqualTo(":1");
  }

  @ParameterizedTest
  @CsvSource({"GETLEASE # 1000, DEL #", "ACL SETUSER #, ACL DELUSER #"})
  void eachInternalTableHasItsOwnMemoryLimit(String add, String remove) {
    long initialBytes = node.limits.tableBytes();
    int count = 0;
    while (count < 1000 && !user.run(add.replace("#", count + PADDING)).startsWith("-OOM")) {
      count++;
    }
    assertThat(count).isBetween(50, 700);
    assertThat(
            user.run(
                add.startsWith("ACL") ? "GETLEASE " + PADDING + " 1" : "ACL SETUSER " + PADDING))
        .doesNotStartWith("-");
    user.run("DEL " + PADDING);
    user.run("ACL DELUSER " + PADDING);
    for (int i = 0; i < count; i++) {
      user.run(remove.replace("#", i + PADDING));
    }
    assertThat(node.limits.tableBytes()).isEqualTo(initialBytes);
  }

  @Test
  void logsDiscardTheirOldestEntriesAtTheirLimitInBytes() {
    user.run("CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 100000 acllog-max-len 100000");
    for (int i = 0; i < 4000; i++) {
      user.run("AUTH " + i + PADDING + " password");
    }
    assertThat(Integer.parseInt(user.run("SLOWLOG LEN").substring(1))).isBetween(1000, 3000);
    assertThat(user.run("ACL LOG 4000").substring(0, 4)).matches("\\*\\d\\d ");
  }

  @Test
  void configSetRejectsOversizedValues() {
    assertThat(user.run("CONFIG SET requirepass " + PADDING.repeat(14)))
        .endsWith("at most 65536 bytes");
    assertThat(user.run("CONFIG SET latency-tracking-info-percentiles " + "0".repeat(513)))
        .endsWith("at most 512 bytes");
  }

  @Test
  void theSizeOfALargeArrayIncludesHeapRegionPadding() {
    assertThat(Bytes.padded(100_000, 1 << 20)).isEqualTo(100_000);
    assertThat(Bytes.padded(350_000, 1 << 20)).isEqualTo((1 << 19) - Bytes.ARRAY_HEADER);
    assertThat(Bytes.padded(530_000, 1 << 20)).isEqualTo((1 << 20) - Bytes.ARRAY_HEADER);
  }

  @Test
  void noCommandKeepsALargeRequestAlive() {
    hasRoom = true;
    List<WeakReference<byte[]>> buffers = new ArrayList<>();
    for (String request :
        List.of(
            "HGET hash",
            "HDEL hash",
            "HSCAN hash 0 MATCH",
            "KEYS",
            "LPOS list",
            "RPUSH list",
            "SADD set",
            "ZSCORE zset",
            "ZREM zset 1" + PADDING,
            "GEOPOS zset",
            "SET target")) {
      buffers.add(send(request + " " + PADDING.repeat(60)));
    }
    Await.that("the requests are collected")
        .untilAsserted(() -> {
          System.gc();
          assertThat(buffers).allMatch(buffer -> buffer.refersTo(null));
        });
  }

  private WeakReference<byte[]> send(String line) {
    Arguments request = Arguments.of(line.split(" "));
    node.engine.request(user.client, request, new Reply(), node.nowMs);
    return new WeakReference<>(request.array());
  }
}
