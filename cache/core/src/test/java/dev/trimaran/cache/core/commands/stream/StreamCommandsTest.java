package dev.trimaran.cache.core.commands.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.commands.list.ListCommands;
import dev.trimaran.cache.core.harness.CommandHarness;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamCommandsTest {

  private final CommandHarness redis = new CommandHarness();

  /** Five entries in chunks of two. The first two have been pending for ann for 100 ms. */
  @BeforeEach
  void fill() {
    ValueLimits limits = new ValueLimits();
    limits.streamChunkEntries(2);
    StreamCommands.register(redis.table(), limits);
    ListCommands.register(redis.table());
    redis.run("RPUSH l x");
    for (int i = 1; i <= 5; i++) {
      redis.run("XADD s " + i + " f " + i);
    }
    redis.run("XGROUP CREATE s g 0");
    redis.run("XREADGROUP GROUP g ann COUNT 2 STREAMS s >");
    redis.now(redis.now() + 100);
    redis.events.clear();
    redis.journal.clear();
  }

  /** Runs commands separated by {@code ;}, and returns the last reply without string lengths. */
  private String run(String commands) {
    String reply = "";
    for (String command : commands.split(" ; ", -1)) {
      reply = redis.run(command);
    }
    return reply.replaceAll("\\$\\d+ ", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          XADD s * f v|1000100-0
          XADD s * f v ; XADD s * f v|1000100-1
          XADD s 2000000-18446744073709551615 f v ; XADD s * f v|2000001-0
          XADD s 5-* f v|5-1
          XADD new 0-* f v|0-1
          XADD none NOMKSTREAM * f v|$-1
          XADD s MAXLEN 2 * f v ; XLEN s|:2
          XADD s MAXLEN 0 * f v ; XADD s 6 f v|-ERR The ID specified in XADD is equal or smaller \
          than the target stream top item
          XADD s 0-0 f v|-ERR The ID specified in XADD must be greater than 0-0
          XADD s 6- f v|-ERR Invalid stream ID specified as stream command argument
          XADD s * f v w|-ERR wrong number of arguments for 'xadd' command
          XADD l * f v|-WRONGTYPE Operation against a key holding the wrong kind of value
          XTRIM s MAXLEN 2|:3
          XTRIM s MAXLEN ~ 2|:2
          XTRIM s MAXLEN ~ 0 LIMIT 3|:2
          XTRIM s MINID 4|:3
          XTRIM s MINID ~ 4|:2
          XTRIM s MINID 4 LIMIT 1|-ERR syntax error, LIMIT cannot be used without the special ~ option
          XDEL s 2 2 9|:1
          XRANGE s (3 + COUNT 1|*1 *2 4-0 *2 f 4
          XRANGE s - + COUNT 0|*-1
          XRANGE s 4 2|*0
          XDEL s 3 ; XREVRANGE s 4 2|*2 *2 4-0 *2 f 4 *2 2-0 *2 f 2
          XADD s 6 a -7 b 007 ; XREVRANGE s + - COUNT 1|*1 *2 6-0 *4 a -7 b 007
          XSETID s 4|-ERR The ID specified in XSETID is smaller than the target stream top item
          XSETID s 9-9 ; XADD s 9-* f v|9-10
          XTRIM s MAXLEN 0 ; XSETID s 1 ; XADD s 2 f v ; XRANGE s - +|*1 *2 2-0 *2 f v
          XREAD STREAMS none s 0 4|*1 *2 s *1 *2 5-0 *2 f 5
          XREAD STREAMS s $|*-1
          XREADGROUP GROUP g bob COUNT 1 STREAMS s >|*1 *2 s *1 *2 3-0 *2 f 3
          XREADGROUP GROUP g bob STREAMS s 0|*1 *2 s *0
          XDEL s 1 ; XREADGROUP GROUP g ann STREAMS s 0|*1 *2 s *2 *2 1-0 *-1 *2 2-0 *2 f 2
          XREADGROUP GROUP g bob NOACK STREAMS s > ; XPENDING s g|*4 :2 1-0 2-0 *1 *2 ann 2
          XGROUP CREATE s g 0|-BUSYGROUP Consumer Group name already exists
          XGROUP DELCONSUMER s g ann|:2
          XGROUP DELCONSUMER s g ann ; XPENDING s g|*4 :0 $-1 $-1 *-1
          XGROUP DESTROY s g ; XPENDING s g|-NOGROUP No such key 's' or consumer group 'g'
          XACK s g 1 1 3|:1
          XPENDING s g IDLE 100 (1 + 9|*1 *4 2-0 ann :100 :1
          XPENDING s g IDLE 101 - + 9|*0
          XCLAIM s g bob 101 1|*0
          XCLAIM s g bob 100 1|*1 *2 1-0 *2 f 1
          XCLAIM s g bob 0 1 IDLE 7 ; XPENDING s g - + 9 bob|*1 *4 1-0 bob :7 :2
          XCLAIM s g bob 0 4 9 FORCE JUSTID|*1 4-0
          XCLAIM s g bob 0 1 DELIVEREDAT -1|-ERR Invalid DELIVEREDAT option argument for XCLAIM
          XAUTOCLAIM s g bob 100 0 COUNT 1 JUSTID|*3 2-0 *1 1-0 *0
          XDEL s 1 ; XAUTOCLAIM s g bob 0 0|*3 0-0 *1 *2 2-0 *2 f 2 *1 1-0
          XINFO CONSUMERS s g|*1 *8 name ann pending :2 idle :100 inactive :100
          XINFO GROUPS s|*1 *12 name g consumers :1 pending :2 last-delivered-id 2-0 entries-read :2 lag :3
          XDEL s 4 ; XINFO GROUPS s|*1 *12 name g consumers :1 pending :2 last-delivered-id 2-0 \
          entries-read :2 lag $-1
          """)
  void streamCommandsReturnTheExpectedReplies(String commands, String reply) {
    assertThat(run(commands)).isEqualTo(reply);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          XADD s * f v|XADD s 1000100-0 f v|xadd s
          XADD s MAXLEN ~ 3 5-* f v|XADD s MAXLEN 4 5-1 f v|xadd s,xtrim s
          XADD s MAXLEN ~ 5 6 f v|XADD s 6-0 f v|xadd s
          XTRIM s MINID ~ 4|XTRIM s MAXLEN 3|xtrim s
          XTRIM s MINID 4|XTRIM s MINID 4-0|xtrim s
          XTRIM s MAXLEN 9|''|''
          XGROUP CREATE s h $|XGROUP CREATE s h 5-0 ENTRIESREAD -1 MKSTREAM|xgroup-create s
          XREADGROUP GROUP g bob NOACK STREAMS s >|XGROUP CREATECONSUMER s g bob,\
          XGROUP SETID s g 5-0 ENTRIESREAD 5|xgroup-createconsumer s
          XREADGROUP GROUP g ann COUNT 2 STREAMS s >|XCLAIM s g ann 0 3-0 4-0 DELIVEREDAT 1000100 \
          RETRYCOUNT 1 FORCE JUSTID,XGROUP SETID s g 4-0 ENTRIESREAD 4|''
          XREADGROUP GROUP g ann STREAMS s 1|XCLAIM s g ann 0 2-0 DELIVEREDAT 1000100 RETRYCOUNT 2 \
          FORCE JUSTID|''
          XDEL s 1 ; XCLAIM s g bob 500 1 2|XGROUP CREATECONSUMER s g bob,XACK s g 1-0|\
          xdel s,xgroup-createconsumer s
          """)
  void streamCommandsProduceTheExpectedJournalEntriesAndEvents(
      String commands, String journal, String events) {
    run(commands);
    assertThat(String.join(",", redis.journal)).isEqualTo(journal);
    assertThat(String.join(",", redis.events)).isEqualTo(events);
  }

  @Test
  void streamsAreAMapInResp3() {
    redis.resp3();
    assertThat(run("XREAD STREAMS s 4")).isEqualTo("%1 s *1 *2 5-0 *2 f 5");
    assertThat(run("XREAD STREAMS s 5")).isEqualTo("_");
  }

  @Test
  void anApproximateTrimRemovesAtMostAHundredChunksByDefault() {
    for (int i = 0; i < 300; i++) {
      run("XADD s * f v");
    }
    assertThat(run("XTRIM s MAXLEN ~ 0")).isEqualTo(":200");
    assertThat(run("XTRIM s MAXLEN ~ 0 LIMIT 0")).isEqualTo(":105");
  }

  @Test
  void aJournaledCommandHasAtMostAThousandIds() {
    for (int i = 0; i < 1000; i++) {
      run("XADD s * f v");
    }
    redis.journal.clear();
    run("XREADGROUP GROUP g ann STREAMS s >");
    assertThat(redis.journal).map(line -> line.split(" ", -1).length).containsExactly(1011, 14, 7);
  }
}
