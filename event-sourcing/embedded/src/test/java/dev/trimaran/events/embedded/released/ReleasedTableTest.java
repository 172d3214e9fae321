package dev.trimaran.events.embedded.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.testsupport.Archives;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens an embedded event store of release 0.7.0 or later, whose JVM halted without closing the
 * store. Its checkpoint names three runs, and a scavenge has rewritten its full log files. It has
 * these streams:
 *
 * <ul>
 *   <li>12,000 carts, of which every third has the tags of a customer and of the cart. Every tenth
 *       was deleted and scavenged, and every twentieth was then reopened. {@code cart-1} was
 *       deleted after the scavenge. The last 250 carts and the payment of {@code cart-3} follow the
 *       checkpoint.
 *   <li>{@code meter}, whose ticks fill an index file and cross into a second span of positions.
 *   <li>{@code gauge}, whose 4,000 events each have the tags {@code site:2} to {@code site:41}.
 *   <li>The truncated stream {@code trimmed}, the limited stream {@code capped}, and the scavenged
 *       stream {@code padding}.
 * </ul>
 */
@Tag("slow")
class ReleasedTableTest {

  private static final int CARTS = 12_000;
  private static final int CARTS_IN_CHECKPOINT = 11_750;
  private static final long TICKS = 66_000;
  private static final long PAYMENT_POSITION = 84_506;

  @Test
  void answersReadsAndConditionsAsTheReleaseDid(@TempDir Path directory) throws IOException {
    check("c0412c9", directory);
  }

  @Test
  @Tag("older-releases")
  void answersReadsAndConditionsAsRelease070Did(@TempDir Path directory) throws IOException {
    check("f93007c", directory);
  }

  private static void check(String release, Path directory) throws IOException {
    Archives.unpackReleased(release + "/table", directory);
    try (var log = EmbeddedEvents.start(directory.resolve("table"))) {
      checkStreams(log);
      checkQueries(log);
      checkConditions(log);
      checkAppends(log);
    }
    try (var log = EmbeddedEvents.start(directory.resolve("table"))) {
      assertThat(read(log, "cart-7")).containsExactly("0 Opened", "1 Paid");
      assertThat(read(log, "cart-10")).containsExactly("1 Reopened");
      assertThat(read(log, "capped")).containsExactly("3 Kept", "4 New");
    }
  }

  private static void checkStreams(EventLog log) {
    for (int cart = 0; cart < CARTS; cart++) {
      assertThat(read(log, "cart-" + cart)).as("cart-%d", cart).isEqualTo(eventsOf(cart));
    }
    assertThat(read(log, "trimmed")).containsExactly("2 Kept");
    assertThat(read(log, "capped")).containsExactly("2 Kept", "3 Kept");
    assertThat(read(log, "padding")).isEmpty();
    for (long revision : List.of(0L, 1L, 40_000L, TICKS)) {
      assertThat(log.read(Read.stream("meter").from(revision).atMost(1)).events())
          .map(RecordedEvent::revision)
          .containsExactly(revision);
    }
  }

  private static List<String> eventsOf(int cart) {
    if (cart % 10 == 0 && cart < CARTS_IN_CHECKPOINT) {
      return cart % 20 == 0 ? List.of("1 Reopened") : List.of();
    }
    return switch (cart) {
      case 1 -> List.of();
      case 3 -> List.of("0 Opened", "1 Paid");
      default -> List.of("0 Opened");
    };
  }

  private static void checkQueries(EventLog log) {
    assertThat(streams(log, tagged("customer:3")))
        .map(stream -> Integer.valueOf(stream.substring("cart-".length())))
        .containsExactly(3, 1002, 2001, 3999, 4998, 5997, 6996, 7995, 8994, 9993, 10992, 11991, 3);
    assertThat(streams(log, tagged("cart:30"))).as("a tag of a scavenged event").isEmpty();
    assertThat(streams(log, tagged("site:2"))).hasSize(4000).containsOnly("gauge");
    assertThat(streams(log, ofType("Reopened"))).hasSize(588);
    assertThat(streams(log, ofType("Installed", "site:1"))).containsExactly("meter");
  }

  private static void checkConditions(EventLog log) {
    assertThat(isAllowed(log, tagged("cart:9"), -1)).as("a tag in a run").isFalse();
    assertThat(isAllowed(log, ofType("Tick"), 20_000)).as("a type in a run").isFalse();
    assertThat(isAllowed(log, tagged("cart:10"), -1)).as("an unknown tag").isTrue();
    assertThat(isAllowed(log, tagged("customer:3"), PAYMENT_POSITION - 1)).isFalse();
    assertThat(isAllowed(log, tagged("customer:3"), PAYMENT_POSITION)).isTrue();
  }

  private static void checkAppends(EventLog log) {
    RecordedEvent payment = log.read(Read.stream("cart-3")).events().getLast();
    assertThat(payment.position()).isEqualTo(PAYMENT_POSITION);
    assertThat(append(log, "cart-3", ExpectedRevision.exactly(0), payment.event()))
        .isEqualTo("repeated 1");
    assertThat(append(log, "cart-7", ExpectedRevision.NO_STREAM, event("Opened")))
        .isEqualTo("refused at 0");
    assertThat(append(log, "cart-7", ExpectedRevision.exactly(0), event("Paid")))
        .isEqualTo("written 1");
    for (String deleted : List.of("cart-1", "cart-10")) {
      assertThat(append(log, deleted, ExpectedRevision.NO_STREAM, event("Reopened")))
          .as(deleted)
          .isEqualTo("written 1");
    }
    assertThat(append(log, "capped", ExpectedRevision.exactly(3), event("New")))
        .isEqualTo("written 4");
  }

  private static String append(
      EventLog log, String stream, ExpectedRevision expected, ProposedEvent event) {
    AppendResult result = log.append(Append.to(stream, expected, List.of(event)));
    if (result instanceof AppendResult.Written written) {
      return (written.repeated() ? "repeated " : "written ") + written.revisions().getFirst();
    }
    return "refused at " + ((AppendResult.Refused) result).violations().getFirst().actual();
  }

  private static boolean isAllowed(EventLog log, EventQuery conflicts, long after) {
    var write = new StreamAppend("audit", ExpectedRevision.ANY, List.of(event("Checked")));
    return log.append(new Append(List.of(write), new AppendCondition(conflicts, after)))
        instanceof AppendResult.Written;
  }

  private static ProposedEvent event(String type) {
    return new ProposedEvent(
        UUID.randomUUID(), type, ContentType.JSON, "{}".getBytes(UTF_8), new byte[0], List.of());
  }

  private static EventQuery tagged(String tag) {
    return new EventQuery(List.of(new EventQuery.Item(List.of(), List.of(tag))));
  }

  private static EventQuery ofType(String type, String... tags) {
    return new EventQuery(List.of(new EventQuery.Item(List.of(type), List.of(tags))));
  }

  /** Returns the stream of each matching event. */
  private static List<String> streams(EventLog log, EventQuery query) {
    List<String> streams = new ArrayList<>();
    Page page = log.read(Read.matching(query));
    page.events().forEach(event -> streams.add(event.stream()));
    while (!page.end()) {
      page = log.read(Read.matching(query).from(page.next()));
      page.events().forEach(event -> streams.add(event.stream()));
    }
    return streams;
  }

  private static List<String> read(EventLog log, String stream) {
    return log.read(Read.stream(stream)).events().stream()
        .map(event -> event.revision() + " " + event.type())
        .toList();
  }
}
