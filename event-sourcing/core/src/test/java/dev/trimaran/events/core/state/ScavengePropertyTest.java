package dev.trimaran.events.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.codec.ScavengedCommand;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.testsupport.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs random commands with scavenges between them. Each case's name includes its seed. */
final class ScavengePropertyTest {

  private static final int STREAMS = 8;
  private static final int SEEDS = 10;

  /** An event of the log. */
  private record Line(int command, int number, String stream, long revision, long created) {}

  /** A state, and its result for each command. */
  private static final class StateReplay {
    final MemoryState state = new MemoryState(new SipHash(1, 2), 1_000);
    final List<Line> events = new ArrayList<>();
    final List<CommandResult> results = new ArrayList<>();

    void apply(byte[] command) throws DecodeException {
      EventCommand decoded = CommandCodec.decodeToDecide(ByteBuffer.wrap(command));
      long created = decoded instanceof EventCommand.Append append ? append.created() : 0;
      int index = results.size();
      results.add(
          state.apply(
              decoded,
              CommandCodec.version(ByteBuffer.wrap(command)),
              (number, event) ->
                  events.add(new Line(index, number, event.stream(), event.revision(), created))));
    }

    ByteBuffer checkpoint() {
      return state.checkpoint().toBuffer();
    }
  }

  private final List<byte[]> log = new ArrayList<>();
  private final StateReplay life = new StateReplay();
  private long ids;
  private long now = 1_000_000_000;

  private ProposedEvent event(String type, String data) {
    byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
    return new ProposedEvent(
        new EventId(1, ++ids), type, ContentType.JSON, bytes, new byte[0], List.of());
  }

  private void apply(EventCommand command) throws DecodeException {
    log.add(CommandCodec.encode(command));
    life.apply(log.getLast());
  }

  private void append(String stream, ExpectedRevision expected, ProposedEvent... events)
      throws DecodeException {
    var write = new StreamAppend(stream, expected, List.of(events));
    apply(new EventCommand.Append(now, List.of(write), null));
  }

  private void step(SplittableRandom random) throws DecodeException {
    String stream = "s" + random.nextInt(STREAMS);
    now += random.nextInt(3000) - 500;
    String json =
        switch (random.nextInt(6)) {
          case 0 -> "{\"$tb\":9223372036854775807}";
          case 1 -> "{\"$maxCount\":" + (1 + random.nextInt(4)) + ",\"own\":\"words\"}";
          case 2 -> "{\"$tb\":" + random.nextInt(30) + "}";
          case 3 -> "{\"$maxAge\":" + (1 + random.nextInt(20)) + "}";
          case 4 -> "{\"own\":1}";
          default -> "none";
        };
    switch (random.nextInt(40)) {
      case 0 ->
          apply(
              new EventCommand.Tombstone(now, stream, ExpectedRevision.ANY, new EventId(2, ++ids)));
      case 1, 2, 3, 4, 5, 6 ->
          append(StreamNames.metadataOf(stream), ExpectedRevision.ANY, event("$metadata", json));
      case 7, 8, 9 -> append(stream, ExpectedRevision.NO_STREAM, event("began", "data"));
      default -> append(stream, ExpectedRevision.ANY, event("a", "data"), event("b", "data"));
    }
  }

  /** The events that stream reads currently hide, except for the last event of a live stream. */
  private Set<Line> hidden() {
    Set<Line> hidden = new HashSet<>();
    for (Line line : life.events) {
      StreamState state = life.state.state(line.stream);
      StreamMetadata limits = life.state.metadata(line.stream);
      long oldest = limits.maxAgeSeconds() == 0 ? 0 : now - limits.maxAgeSeconds() * 1000;
      boolean live = state.kind() == StreamState.Kind.LIVE;
      boolean seen =
          live && line.revision >= limits.first(state.revision()) && line.created >= oldest;
      boolean last = live && line.revision == state.revision();
      if (!seen && !last && line.revision != ExpectedRevision.TOMBSTONE) {
        hidden.add(line);
      }
    }
    return hidden;
  }

  private Set<Line> gone() {
    Set<Line> gone = new HashSet<>();
    for (Line line : life.events) {
      if (life.state.scavenged(line.stream).contains(line.revision, line.created)) {
        gone.add(line);
      }
    }
    return gone;
  }

  private void scavengeSome(SplittableRandom random) throws DecodeException {
    Set<Line> gone = gone();
    for (int i = 0; i < log.size(); i++) {
      if (random.nextInt(3) > 0) {
        int command = i;
        byte[] remains =
            ScavengedCommand.of(
                ByteBuffer.wrap(log.get(i)),
                (number, stream, created) ->
                    gone.stream().anyMatch(e -> e.command == command && e.number == number));
        log.set(i, remains == null ? log.get(i) : remains);
      }
    }
  }

  static LongStream seeds() {
    return Seeds.range(SEEDS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void removesHiddenEventsWithoutChangingTheResultOfAReplay(long seed) throws DecodeException {
    var random = new SplittableRandom(seed);
    Set<Line> expected = new HashSet<>();
    for (int round = 0; round < 6; round++) {
      for (int i = 0; i < 60; i++) {
        step(random);
      }
      append(ScavengePoint.STREAM, ExpectedRevision.ANY, event(ScavengePoint.BEGIN, "{}"));
      expected.addAll(hidden());
      assertThat(gone()).as("round " + round).isEqualTo(expected);
      scavengeSome(random);

      StateReplay again = new StateReplay();
      for (byte[] command : log) {
        again.apply(command);
      }
      assertThat(again.results).isEqualTo(life.results);
      assertThat(again.events).isEqualTo(life.events);
      assertThat(again.checkpoint()).isEqualTo(life.checkpoint());
    }
    // Other seeds may tombstone most streams early.
    assertThat(expected).hasSizeGreaterThan(seed <= SEEDS ? 100 : 0);
  }
}
