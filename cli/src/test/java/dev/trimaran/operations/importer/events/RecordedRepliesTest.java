package dev.trimaran.operations.importer.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.trimaran.cli.InProcessCluster;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports events that a real EventStoreDB has returned. The resource names their source. */
class RecordedRepliesTest {

  /** The byte offsets in the metadata of the two recorded links. */
  private static final long EVENT_OFFSET = 8_068_857;

  private static final long DELETION_OFFSET = 8_039_193;

  private final List<ReadResp> replies = new ArrayList<>();
  private final MockKurrent source = new MockKurrent();

  RecordedRepliesTest() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("recorded-replies.txtpb")) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
      for (String message : text.split("\n\n", -1)) {
        replies.add(TextFormat.parse(message, ReadResp.class));
      }
    }
    // The offsets of the links were not recorded, but a link follows its cause.
    source.addAt(DELETION_OFFSET + 200, replies.getLast().getEvent().getLink());
    source.addAt(EVENT_OFFSET, replies.getFirst().getEvent().getEvent());
    source.addAt(EVENT_OFFSET + 200, replies.getFirst().getEvent().getLink());
  }

  @AfterEach
  void stop() {
    source.close();
  }

  @Test
  void theMockRepliesAsTheRealServerDid() {
    var options = ReadReq.Options.newBuilder().setResolveLinks(true);
    options.getStreamBuilder().setEnd(StoreClient.EMPTY);

    assertThat(source.reply(source.log.getLast(), options.build())).isEqualTo(replies.getFirst());
    assertThat(source.reply(source.log.getFirst(), options.build())).isEqualTo(replies.getLast());
  }

  @Test
  @Tag("slow")
  void theEventIsImportedAndItsCheckpointsAreTranslated(@TempDir Path directory)
      throws IOException {
    try (var target = InProcessCluster.eventStore(directory, 1)) {
      String command = "import " + source.url();
      assertThat(target.attempt(command).success()).containsPattern("events written +1\n");

      RecordedEvent imported =
          target
              .parts()
              .reader()
              .readStream("MySpearDemo", 0, Direction.FORWARDS, 9, 1 << 20)
              .events()
              .getFirst();
      assertThat(new UUID(imported.event().id().high(), imported.event().id().low()))
          .hasToString("9e3a8bcf-0c22-4a38-85c6-2054a0342ec8");
      assertThat(Instant.ofEpochMilli(imported.created())).hasToString("2021-04-12T20:05:17.757Z");
      assertThat(imported.event().data()).asString(UTF_8).isEqualTo("{\"hello\":\"world\"}");

      // Clients see positions that start at 1.
      assertThat(target.attempt(command + " --translate " + EVENT_OFFSET).success())
          .containsPattern("position +" + (imported.position() + 1) + "\n");
      assertThat(target.attempt(command + " --translate " + DELETION_OFFSET).success())
          .containsPattern("position +" + imported.position() + "\n");
      assertThat(target.attempt(command + " --translate 1949@$streams").success())
          .containsPattern("revision +0\n");
      assertThat(target.attempt(command + " --translate 254@$et-$deleted").success())
          .contains("subscribe from the start");
    }
  }
}
