package dev.trimaran.events.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.index.Hashes;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.Streams.Head;
import dev.trimaran.events.node.model.EventReader.AllPage;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.LinkReader.Link;
import dev.trimaran.events.node.model.LinkReader.LinkPage;
import dev.trimaran.events.node.model.LinkTarget;
import dev.trimaran.events.node.model.QueryReader.MatchPage;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies random commands, and compares every kind of read with a list of all events. */
@Tag("slow")
final class ReaderPropertyTest {

  private static final List<String> STREAMS =
      List.of(
          "order-1",
          "order-2",
          "Order-1",
          "a@b",
          "$settings",
          "käse-1",
          "ke\u0301-1",
          "plain",
          "x".repeat(65_536),
          "empty-1",
          "user-1",
          "user-2",
          "-odd");

  @SuppressWarnings("NullAway.Init")
  private SeededRandomness random;

  @SuppressWarnings("NullAway.Init")
  private ReaderFixture fixture;

  private final Set<Long> scavenged = new HashSet<>();

  static LongStream seeds() {
    return Seeds.range(10);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void everyReadAgreesWithTheModel(long seed) throws IOException {
    random = new SeededRandomness(seed);
    int segment = 1 + random.nextInt(120);
    long recent = random.nextInt(2) * random.nextInt(30_000);
    // Every second run, all names have one of three hashes.
    ToLongFunction<String> hash =
        seed % 2 == 0 ? Hashes::stream : name -> Math.floorMod(name.hashCode(), 3);
    fixture = new ReaderFixture(seed, segment, recent, hash);
    for (int round = 0; round < 8; round++) {
      for (int i = random.nextInt(60); i >= 0; i--) {
        change();
      }
      fixture.publish();
      scavenge();
      for (int i = 0; i < 8; i++) {
        all();
        stream();
        links();
        index();
        query();
      }
    }
  }

  private void change() {
    fixture.now += random.nextInt(2000);
    String stream = stream(STREAMS.size() - 4);
    switch (random.nextInt(20)) {
      case 0 -> fixture.metadata(stream, "{\"$maxCount\":" + (1 + random.nextInt(9)) + "}");
      case 1 -> fixture.metadata(stream, "{\"$tb\":" + random.nextInt(40) + "}");
      case 2 -> fixture.metadata(stream, "{\"$maxAge\":" + (1 + random.nextInt(60)) + "}");
      case 3 -> fixture.metadata(stream, "{\"$tb\":" + Long.MAX_VALUE + "}");
      case 4 -> fixture.metadata(stream, "{}");
      case 5 -> fixture.log.noop();
      case 6 -> {
        several();
      }
      case 7 -> refused(stream);
      default -> fixture.append(stream, events());
    }
    while (fixture.commands.size() < fixture.log.lastIndex()) {
      fixture.commands.add(NOTHING); // no-op log entries
    }
    if (random.nextInt(200) == 0) {
      fixture.apply(
          new EventCommand.Tombstone(
              fixture.now, "user-1", ExpectedRevision.ANY, new EventId(3, random.nextLong())));
    }
  }

  private static final EventCommand NOTHING = new EventCommand.Append(0, List.of(), null);

  private void several() {
    fixture.apply(
        new EventCommand.Append(
            fixture.now,
            List.of(
                new StreamAppend("order-1", ExpectedRevision.ANY, List.of(events())),
                new StreamAppend("order-2", ExpectedRevision.ANY, List.of()),
                new StreamAppend("user-2", ExpectedRevision.ANY, List.of(events()))),
            null));
  }

  private void refused(String stream) {
    fixture.apply(
        new EventCommand.Append(
            fixture.now,
            List.of(new StreamAppend(stream, ExpectedRevision.exactly(77_777), List.of(events()))),
            null));
  }

  private ProposedEvent[] events() {
    ProposedEvent[] events =
        new ProposedEvent[1 + random.nextInt(random.nextInt(20) == 0 ? 99 : 3)];
    for (int i = 0; i < events.length; i++) {
      String[] tags = {"a:" + random.nextInt(3), "b:" + random.nextInt(9)};
      events[i] =
          fixture.event(
              "type" + random.nextInt(3),
              random.nextInt(60),
              Arrays.copyOf(tags, random.nextInt(3)));
    }
    return events;
  }

  private String stream(int among) {
    return STREAMS.get(random.nextInt(among));
  }

  private void scavenge() throws IOException {
    int size = fixture.events.size();
    if (size == 0) {
      return;
    }
    int position = random.nextInt(size);
    boolean inMemory = fixture.index.recent(fixture.entries.get(position)) != null;
    boolean tombstone = fixture.events.get(position).type().startsWith("$");
    if (!inMemory && !tombstone) {
      scavenged.removeIf(one ->
          fixture
              .entries
              .get((int) (long) one)
              .equals(fixture.entries.get(position))); // rewrites its command
      fixture.scavenge(position);
      scavenged.add((long) position);
    }
  }

  private boolean isLeft(RecordedEvent event) {
    return !scavenged.contains(event.position());
  }

  // ---- reads

  private void all() throws IOException {
    int size = fixture.events.size();
    Direction direction = Direction.values()[random.nextInt(2)];
    boolean forwards = direction == Direction.FORWARDS;
    long from = random.nextInt(size + 3);
    if (random.nextInt(4) == 0) {
      from = forwards ? 0 : Long.MAX_VALUE;
    }
    long at =
        compare(
            _ -> true,
            from,
            direction,
            (next, events, bytes) ->
                fixture.reader.readAll(next, direction, 5 * events, 2 * bytes));
    assertThat(at).isEqualTo(forwards ? Math.max(from, size) : -1);
  }

  /** Reads one page, starting at a position. */
  private interface Pages {
    AllPage read(long from, int maxEvents, int maxBytes) throws IOException;
  }

  /** Reads page by page, checks for the expected events, and returns the final position. */
  private long compare(Predicate<RecordedEvent> wanted, long from, Direction direction, Pages pages)
      throws IOException {
    boolean forwards = direction == Direction.FORWARDS;
    List<RecordedEvent> expected =
        with(event ->
            wanted.test(event)
                && isLeft(event)
                && (forwards ? event.position() >= from : event.position() <= from));
    List<RecordedEvent> read = new ArrayList<>();
    long at = from;
    AllPage page;
    do {
      page = pages.read(at, 1 + random.nextInt(60), 1 + random.nextInt(400));
      assertThat(page.next() != at || page.end()).isTrue();
      read.addAll(page.events());
      at = page.next();
    } while (!page.end());
    assertSame(read, forwards ? expected : expected.reversed());
    return at;
  }

  private void stream() throws IOException {
    String stream = random.nextInt(10) == 0 ? "$$order-1" : stream(STREAMS.size());
    Head head = fixture.machine.head(stream);
    Direction direction = Direction.values()[random.nextInt(2)];
    boolean forwards = direction == Direction.FORWARDS;
    long from = random.nextInt(2) == 0 ? 0 : random.nextInt(30);
    if (!forwards && random.nextInt(2) == 0) {
      from = Long.MAX_VALUE;
    }
    List<RecordedEvent> expected = new ArrayList<>();
    for (RecordedEvent event : fixture.events) {
      boolean wanted = forwards ? event.revision() >= from : event.revision() <= from;
      if (event.stream().equals(stream) && wanted && isLeft(event) && isVisible(event, head)) {
        expected.add(event);
      }
      if (event.stream().equals(stream) && random.nextInt(20) == 0) {
        RecordedEvent one = fixture.reader.event(stream, event.revision());
        assertThat(one != null).isEqualTo(isLeft(event) && isVisible(event, head));
        assertThat(one == null || one.position() == event.position()).isTrue();
      }
    }
    List<RecordedEvent> read = new ArrayList<>();
    long at = from;
    StreamPage page;
    do {
      page =
          fixture.reader.readStream(
              stream, at, direction, 1 + random.nextInt(60), 1 + random.nextInt(400));
      assertThat(page.state()).isEqualTo(head.state());
      assertThat(page.next() != at || page.end()).isTrue();
      read.addAll(page.events());
      at = page.next();
    } while (!page.end());
    assertSame(read, forwards ? expected : expected.reversed());
  }

  private boolean isVisible(RecordedEvent event, Head head) {
    StreamMetadata metadata = head.metadata();
    boolean young =
        metadata.maxAgeSeconds() == 0
            || event.created() >= fixture.now - metadata.maxAgeSeconds() * 1000;
    return head.state().kind() == StreamState.Kind.LIVE
        && event.revision() >= metadata.first(head.state().revision())
        && young;
  }

  private void links() throws IOException {
    List<String> names = List.of("$ce-order", "$ce-none", "$et-type1", "$et-$metadata", "$streams");
    String name = names.get(random.nextInt(names.size()));
    IndexTerm term =
        switch (name) {
          case "$ce-order" -> IndexTerm.category("order");
          case "$ce-none" -> IndexTerm.category("none");
          case "$et-type1" -> IndexTerm.type("type1");
          case "$streams" -> IndexTerm.STREAM_START;
          default -> IndexTerm.type("$metadata");
        };
    List<RecordedEvent> targets = with(event -> IndexTerm.of(event).contains(term));
    Direction direction = Direction.values()[random.nextInt(2)];
    boolean forwards = direction == Direction.FORWARDS;
    long from = forwards ? random.nextInt(targets.size() + 2) : random.nextInt(targets.size() + 2);
    List<RecordedEvent> read = new ArrayList<>();
    long at = from;
    LinkPage page;
    do {
      page =
          fixture.reader.readLinks(
              name, at, direction, 1 + random.nextInt(60), 1 + random.nextInt(400));
      assertThat(page.state().revision()).isEqualTo(targets.size() - 1);
      for (Link link : page.links()) {
        RecordedEvent target = targets.get((int) link.revision());
        assertThat(link.target().position()).isEqualTo(target.position());
        assertThat(link.record().revision()).isEqualTo(link.revision());
        assertThat(LinkTarget.parse(link.record().event().data()))
            .isEqualTo(new LinkTarget(target.stream(), target.revision()));
        read.add(target);
      }
      at = page.next();
    } while (!page.end());
    int edge = (int) Math.min(from, targets.size());
    List<RecordedEvent> expected =
        forwards
            ? targets.subList(edge, targets.size())
            : targets.subList(0, (int) Math.min(from + 1, targets.size()));
    boolean streams = name.equals("$streams"); // keeps links to scavenged events
    expected = expected.stream().filter(event -> streams || isLeft(event)).toList();
    assertThat(read).isEqualTo(forwards ? expected : expected.reversed());
  }

  private void index() throws IOException {
    List<String> names = List.of("$idx-all", "$idx-ce-order", "$idx-et-type2");
    String name = names.get(random.nextInt(names.size()));
    Predicate<RecordedEvent> matches =
        switch (name) {
          case "$idx-all" ->
              event -> !event.stream().startsWith("$") && !event.type().startsWith("$");
          case "$idx-ce-order" -> event -> event.stream().startsWith("order-");
          default -> event -> event.type().equals("type2");
        };
    Direction direction = Direction.values()[random.nextInt(2)];
    compare(
        matches,
        random.nextInt(fixture.events.size() + 2),
        direction,
        (next, events, bytes) -> fixture.reader.readIndex(name, next, direction, events, bytes));
  }

  private void query() throws IOException {
    var tagged = new EventQuery.Item(List.of(), List.of("a:1", "b:" + random.nextInt(9)));
    var typed = new EventQuery.Item(List.of("type0", "none"), List.of("a:2"));
    var query = new EventQuery(List.of(tagged, typed).subList(0, random.nextInt(3)));
    boolean forwards = random.nextInt(2) == 0;
    Direction direction = forwards ? Direction.FORWARDS : Direction.BACKWARDS;
    long from = random.nextInt(fixture.events.size() + 2);
    long at =
        compare(
            event ->
                query.matches(event.event())
                    && !event.stream().startsWith("$")
                    && !event.type().startsWith("$"),
            from,
            direction,
            (next, events, bytes) -> {
              MatchPage page = fixture.reader.readMatching(query, next, direction, events, bytes);
              assertThat(page.last()).isEqualTo(fixture.events.size() - 1);
              return new AllPage(page.events(), page.next(), page.end());
            });
    assertThat(at).isEqualTo(forwards ? Math.max(from, fixture.events.size()) : -1);
  }

  private List<RecordedEvent> with(Predicate<RecordedEvent> wanted) {
    return fixture.events.stream().filter(wanted).toList();
  }

  private static void assertSame(List<RecordedEvent> read, List<RecordedEvent> expected) {
    assertThat(read.stream().map(ReaderPropertyTest::essence))
        .containsExactlyElementsOf(expected.stream().map(ReaderPropertyTest::essence).toList());
  }

  private record ComparedFields(
      long position, int stream, long revision, long created, EventId id, int bytes) {}

  private static ComparedFields essence(RecordedEvent event) {
    return new ComparedFields(
        event.position(),
        event.stream().hashCode(),
        event.revision(),
        event.created(),
        event.event().id(),
        event.event().data().length);
  }
}
