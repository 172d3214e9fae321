package dev.trimaran.events.testkit.contract;

import static dev.trimaran.events.testkit.contract.Samples.all;
import static dev.trimaran.events.testkit.contract.Samples.any;
import static dev.trimaran.events.testkit.contract.Samples.event;
import static dev.trimaran.events.testkit.contract.Samples.events;
import static dev.trimaran.events.testkit.contract.Samples.fresh;
import static dev.trimaran.events.testkit.contract.Samples.ids;
import static dev.trimaran.events.testkit.contract.Samples.stream;
import static dev.trimaran.events.testkit.contract.Samples.violations;
import static dev.trimaran.events.testkit.contract.Samples.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests expected revisions, multi-stream appends, and the stored fields of an event. */
interface AppendContract extends LogUnderTest {

  @Test
  @DisplayName("An append succeeds only if the stream has the expected revision")
  default void eachExpectationIsMetOrRefused() {
    Map<ExpectedRevision, List<Boolean>> absentThenOfTwoEvents =
        Map.of(
            ExpectedRevision.ANY,
            List.of(true, true),
            ExpectedRevision.NO_STREAM,
            List.of(true, false),
            ExpectedRevision.STREAM_EXISTS,
            List.of(false, true),
            ExpectedRevision.exactly(0),
            List.of(false, false),
            ExpectedRevision.exactly(1),
            List.of(false, true),
            ExpectedRevision.exactly(2),
            List.of(false, false));
    absentThenOfTwoEvents.forEach((expected, met) -> {
      for (int i = 0; i < 2; i++) {
        String stream = fresh("order");
        long last = Page.NONE;
        if (i == 1) {
          last =
              written(log(), Append.to(stream, ExpectedRevision.ANY, events(2)))
                  .revisions()
                  .getFirst();
        }
        AppendResult result = log().append(Append.to(stream, expected, events(1)));
        if (met.get(i)) {
          assertThat(result).isInstanceOf(AppendResult.Written.class);
          assertThat(((AppendResult.Written) result).revisions()).containsExactly(last + 1);
        } else {
          assertThat(result)
              .isEqualTo(
                  new AppendResult.Refused(
                      List.of(new AppendResult.Violation(0, stream, expected, last))));
        }
        assertThat(stream(log(), stream)).hasSize((int) last + (met.get(i) ? 2 : 1));
      }
    });
  }

  @Test
  @DisplayName("A multi-stream append writes its events consecutively and in order")
  default void severalStreamsAreWrittenTogetherInOrder() {
    String one = fresh("order");
    String other = fresh("stock");
    ProposedEvent[] sent = events(4).toArray(ProposedEvent[]::new);
    AppendResult.Written written =
        written(log(), all(any(one, sent[0], sent[1]), any(other, sent[2]), any(one, sent[3])));
    assertThat(written.repeated()).isFalse();
    assertThat(written.revisions()).containsExactly(1L, 0L, 2L);
    List<RecordedEvent> both = new ArrayList<>(stream(log(), one));
    both.addAll(2, stream(log(), other));
    assertThat(ids(both)).isEqualTo(ids(sent));
    assertThat(both.stream().map(RecordedEvent::position))
        .containsExactly(
            written.position() - 3,
            written.position() - 2,
            written.position() - 1,
            written.position());
  }

  @Test
  @DisplayName("A rejected append reports every revision conflict and writes nothing")
  default void allExpectationsThatFailAreToldAndNothingIsWritten() {
    String one = fresh("order");
    String other = fresh("stock");
    written(log(), all(any(one, event("Happened"))));
    var wrong = new StreamAppend(one, ExpectedRevision.NO_STREAM, events(1));
    var right = new StreamAppend(other, ExpectedRevision.NO_STREAM, events(1));
    var guard = new StreamAppend(other, ExpectedRevision.exactly(3), List.of());
    assertThat(violations(log(), all(wrong, right, guard)))
        .containsExactly(
            new AppendResult.Violation(0, one, ExpectedRevision.NO_STREAM, 0),
            new AppendResult.Violation(2, other, ExpectedRevision.exactly(3), Page.NONE));
    assertThat(stream(log(), one)).hasSize(1);
    assertThat(stream(log(), other)).isEmpty();
  }

  @Test
  @DisplayName("An append without events only checks the expected revision")
  default void guardsCheckAndWriteNothing() {
    String guarded = fresh("order");
    String written = fresh("stock");
    var absent = new StreamAppend(guarded, ExpectedRevision.NO_STREAM, List.of());
    assertThat(written(log(), all(absent, any(written, event("Happened")))).revisions())
        .containsExactly(Page.NONE, 0L);
    assertThat(written(log(), all(absent)).revisions()).containsExactly(Page.NONE);
    assertThat(stream(log(), guarded)).isEmpty();
    var exists = new StreamAppend(guarded, ExpectedRevision.STREAM_EXISTS, List.of());
    assertThat(violations(log(), all(exists, any(written, event("Happened"))))).hasSize(1);
    assertThat(stream(log(), written)).hasSize(1);
  }

  @Test
  @DisplayName("Expected revisions refer to the state before the append")
  default void expectationsAreOfStreamsAsTheyWereBefore() {
    String stream = fresh("order");
    var first = new StreamAppend(stream, ExpectedRevision.NO_STREAM, events(2));
    assertThat(written(log(), all(first, first(stream))).revisions()).containsExactly(1L, 2L);
    var stale = new StreamAppend(stream, ExpectedRevision.exactly(3), events(1));
    assertThat(violations(log(), all(any(stream, event("Happened")), stale))).hasSize(1);
  }

  private static StreamAppend first(String stream) {
    return new StreamAppend(stream, ExpectedRevision.NO_STREAM, events(1));
  }

  @Test
  @DisplayName("Only one concurrent append with the same expected revision succeeds")
  default void ofManyWritersWithOneExpectationOneWins() throws Exception {
    String stream = fresh("order");
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (long revision = 0; revision < 5; revision++) {
        ExpectedRevision expected =
            revision == 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision - 1);
        Callable<AppendResult> writer = () -> log().append(Append.to(stream, expected, events(1)));
        int won = 0;
        for (Future<AppendResult> result : threads.invokeAll(Collections.nCopies(8, writer))) {
          won += result.get() instanceof AppendResult.Written ? 1 : 0;
        }
        assertThat(won).isEqualTo(1);
      }
    }
    assertThat(stream(log(), stream)).hasSize(5);
  }

  @Test
  @DisplayName("An event is read back unchanged")
  default void anEventIsKeptAsItWas() {
    String stream = fresh("käse/\u6f22\u5b57 \ud83e\uddc0");
    byte[] every = new byte[256];
    for (int i = 0; i < every.length; i++) {
      every[i] = (byte) i;
    }
    var sent =
        new ProposedEvent(
            UUID.randomUUID(),
            "Verkäuft \u2713",
            ContentType.BINARY,
            every,
            "{\"wer\":\"J\u00f6rg\"}".getBytes(StandardCharsets.UTF_8),
            List.of("käse:1", "\u6f22:2"));
    written(log(), all(any(stream, sent)));
    RecordedEvent read = stream(log(), stream).getFirst();
    assertThat(read.stream()).isEqualTo(stream);
    assertThat(read.revision()).isZero();
    assertThat(read.event()).usingRecursiveComparison().isEqualTo(sent);
  }

  @Test
  @DisplayName("Large events are read back completely")
  default void largeEventsComeInPages() {
    String stream = fresh("film");
    List<ProposedEvent> large = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      byte[] data = new byte[1 << 20];
      Arrays.fill(data, (byte) i);
      large.add(
          new ProposedEvent(
              UUID.randomUUID(), "Shot", ContentType.BINARY, data, new byte[0], List.of()));
    }
    written(log(), Append.to(stream, ExpectedRevision.NO_STREAM, large));
    List<RecordedEvent> read = stream(log(), stream);
    assertThat(read).hasSize(4);
    for (int i = 0; i < 4; i++) {
      assertThat(Arrays.equals(read.get(i).event().data(), large.get(i).data())).isTrue();
    }
  }

  @Test
  @DisplayName("An invalid append is rejected with the reason")
  default void whatIsNoAppendIsRefusedByItsFault() {
    String stream = fresh("order");
    String[] tags = new String[65];
    Arrays.setAll(tags, i -> "tag:" + i);
    String tooLong = "x".repeat((64 << 10) + 1);
    // Each key is a regular expression for the error message.
    Map<String, Append> faults =
        Map.of(
            "an append must name at least one stream", all(),
            "\\$all", all(any("$all", event("Happened"))),
            "\\$ce-order", all(any("$ce-order", event("Happened"))),
            "the limit on tags is 64", all(any(stream, event("Happened", tags))),
            "a tag must not be empty", all(any(stream, event("Happened", ""))),
            "the event type", all(any(stream, event(tooLong))),
            "the stream name", all(any(tooLong, event("Happened"))));
    faults.forEach((fault, append) -> {
      EventLogException refusal =
          catchThrowableOfType(EventLogException.class, () -> log().append(append));
      assertThat(refusal).as(fault).isNotNull().hasMessageFindingMatch(fault);
      assertThat(refusal.kind()).isEqualTo(EventLogException.Kind.INVALID);
    });
    assertThat(stream(log(), stream)).isEmpty();
  }
}
