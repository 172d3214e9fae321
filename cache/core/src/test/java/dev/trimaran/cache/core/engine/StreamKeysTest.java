package dev.trimaran.cache.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How streams interact with blocking, transactions, ACLs, {@code COPY} and memory accounting. */
class StreamKeysTest {

  private static final String FIRST = "*1 *2 $1 s *1 *2 $3 1-0 *2 $1 f $1 v";

  private final EngineHarness cache = new EngineHarness();
  private final EngineHarness.User one = cache.user();
  private final EngineHarness.User other = cache.user();
  private final EngineHarness.User writer = cache.user();

  @Test
  void everyBlockedReaderReceivesEntriesAddedAfterItsRequest() {
    writer.run("XADD s 0-1 f old");
    assertThat(one.run("XREAD BLOCK 0 STREAMS t s $ $")).isEmpty();
    assertThat(other.run("XREAD BLOCK 0 STREAMS s $")).isEmpty();
    writer.run("SET t text");
    writer.run("EXPIRE s 100");
    assertThat(one.heard()).isEmpty();
    writer.run("XADD s 1 f v");
    assertThat(one.heard()).isEqualTo(FIRST);
    assertThat(other.heard()).isEqualTo(FIRST);
  }

  @Test
  void oneConsumerGetsAnEntryAndTheOtherWaitsUntilItsTimeout() {
    writer.run("XGROUP CREATE s g $ MKSTREAM");
    one.run("XREADGROUP GROUP g ann BLOCK 50 STREAMS s >");
    other.run("XREADGROUP GROUP g bob BLOCK 50 STREAMS s >");
    cache.pass(30);
    writer.run("XADD s 1 f v");
    assertThat(one.heard()).isEqualTo(FIRST);
    cache.pass(19);
    assertThat(other.heard()).isEmpty();
    cache.pass(1);
    assertThat(other.heard()).isEqualTo("*-1");
  }

  @Test
  void anImmediatelyTrimmedEntryDoesNotUnblockAReader() {
    one.run("XREAD BLOCK 0 STREAMS s $");
    writer.run("XADD s MAXLEN 0 0-1 f gone");
    writer.run("XADD s 1 f v");
    assertThat(one.heard()).isEqualTo(FIRST);
  }

  @Test
  void anUnblockedReaderReceivesAtMostAThousandEntries() {
    one.run("XREAD BLOCK 0 STREAMS s $");
    writer.run("MULTI");
    for (int i = 0; i < 1001; i++) {
      writer.run("XADD s * f v");
    }
    writer.run("EXEC");
    assertThat(one.heard()).startsWith("*1 *2 $1 s *1000 ");
  }

  @ParameterizedTest
  @CsvSource({
    "DEL s, -NOGROUP",
    "SET s text, -WRONGTYPE",
    "PEXPIRE s 1, -NOGROUP",
    "FLUSHALL, -NOGROUP",
    "SWAPDB 0 1, -NOGROUP",
    "XGROUP DESTROY s g, -NOGROUP"
  })
  void aBlockedConsumerGetsAnErrorIfItsStreamOrGroupIsRemoved(String command, String error) {
    writer.run("XGROUP CREATE s g $ MKSTREAM");
    one.run("XREADGROUP GROUP g ann BLOCK 0 STREAMS s >");
    writer.run(command);
    cache.pass(2);
    assertThat(one.heard()).startsWith(error);
  }

  @ParameterizedTest
  @CsvSource({"XADD s * f v, *-1", "XDEL s 1, *-1", "XREADGROUP GROUP g c STREAMS s >, *0"})
  void aWatchedStreamAbortsATransactionOnlyIfItsEntriesChange(String command, String reply) {
    writer.run("XADD s 1 f v");
    writer.run("XGROUP CREATE s g 0");
    one.run("WATCH s");
    writer.run(command);
    one.run("MULTI");
    assertThat(one.run("EXEC")).isEqualTo(reply);
  }

  @Test
  void aConsumerNamedStreamsDoesNotBypassKeyPermissions() {
    writer.run("ACL SETUSER app on nopass +@stream ~mine ~STREAMS");
    one.run("AUTH app x");
    String request = "XREADGROUP COUNT 1 GROUP g STREAMS STREAMS secret >";
    assertThat(one.run(request)).startsWith("-NOPERM");
    assertThat(writer.run("COMMAND GETKEYS " + request)).isEqualTo("*1 $6 secret");
    assertThat(one.run("XGROUP CREATE secret g $ MKSTREAM")).startsWith("-NOPERM");
    assertThat(one.run("XGROUP CREATE mine g $ MKSTREAM")).isEqualTo("+OK");
  }

  @Test
  void anEmptyStreamKeepsItsKeyAndIsCopiedIndependently() {
    writer.run("XADD s MAXLEN 0 7 f v");
    writer.run("COPY s t");
    writer.run("XGROUP CREATE t g 0");
    assertThat(writer.run("TYPE s")).isEqualTo("+stream");
    assertThat(writer.run("XINFO GROUPS s")).isEqualTo("*0");
    assertThat(writer.run("XADD t 7-* f v")).isEqualTo("$3 7-1");
  }

  @Test
  void entriesAndPendingEntriesCountAsMemory() {
    writer.run("XGROUP CREATE s g $ MKSTREAM");
    long empty = bytes();
    for (int i = 0; i < 10_000; i++) {
      writer.run("XADD s * job 0123456789");
    }
    long full = bytes();
    assertThat((full - empty) / 10_000).isBetween(20L, 26L);
    assertThat(writer.run("BIGKEYS")).contains("stream", ":10000");
    writer.run("XREADGROUP GROUP g ann STREAMS s >");
    assertThat((bytes() - full) / 10_000).isBetween(56L, 62L);
    writer.run("XGROUP DELCONSUMER s g ann");
    writer.run("XTRIM s MAXLEN 0");
    assertThat(bytes() - empty).isBetween(0L, 32L);
  }

  private long bytes() {
    return Long.parseLong(writer.run("MEMORY USAGE s").substring(1));
  }
}
