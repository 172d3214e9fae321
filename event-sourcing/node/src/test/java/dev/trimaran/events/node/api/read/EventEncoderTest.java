package dev.trimaran.events.node.api.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.api.group.GroupMessages;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.reply.PackMark;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.api.reply.ReplyBuffer;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The custom encoder must be compatible with protobuf's generated classes. */
class EventEncoderTest {

  private static RecordedEvent event(SplittableRandom random) {
    String[] streams = {"s", "träger-1", "x".repeat(300)};
    byte[] data = new byte[random.nextInt(400)];
    byte[] metadata = new byte[random.nextInt(3) * 70];
    random.nextBytes(data);
    random.nextBytes(metadata);
    return new RecordedEvent(
        random.nextLong() >>> 1 + random.nextInt(63),
        streams[random.nextInt(streams.length)],
        random.nextLong() >>> 1 + random.nextInt(63),
        1_700_000_000_000L + random.nextInt(3),
        new ProposedEvent(
            new EventId(random.nextLong(), random.nextLong()),
            random.nextBoolean() ? "placed" : "bezahlt ✓",
            random.nextBoolean() ? ContentType.JSON : ContentType.BINARY,
            data,
            metadata,
            List.of()));
  }

  private static ReadResp expected(
      @Nullable RecordedEvent event, @Nullable RecordedEvent link, boolean structured) {
    var read = ReadResp.ReadEvent.newBuilder();
    if (event != null) {
      read.setEvent(message(event, structured))
          .setCommitPosition(Positions.toClient(event.position()));
    }
    if (link != null) {
      read.setLink(message(link, structured))
          .setCommitPosition(Positions.toClient(link.position()));
    }
    return ReadResp.newBuilder().setEvent(read).build();
  }

  private static ReadResp.ReadEvent.RecordedEvent message(RecordedEvent event, boolean structured) {
    return ReadResp.ReadEvent.RecordedEvent.newBuilder()
        .setId(Ids.write(event.event().id(), structured))
        .setStreamIdentifier(GroupMessages.stream(event.stream()))
        .setStreamRevision(event.revision())
        .setCommitPosition(Positions.toClient(event.position()))
        .setPreparePosition(Positions.toClient(event.position()))
        .putAllMetadata(GroupMessages.metadata(event))
        .setCustomMetadata(ByteString.copyFrom(event.event().metadata()))
        .setData(ByteString.copyFrom(event.event().data()))
        .build();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("seeded")
  void encodesEventsAndLinksCompatiblyWithProtobuf(boolean structured) {
    Seeds.forEach(1, seed -> compare(seed, structured));
  }

  private static void compare(long seed, boolean structured) throws Exception {
    var random = new SplittableRandom(seed);
    var encoder = new EventEncoder(structured);
    var buffer = new ReplyBuffer(PackMark.NONE);
    List<ReadResp> expected = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      RecordedEvent link = random.nextInt(4) == 0 ? event(random) : null;
      RecordedEvent event = link != null && random.nextBoolean() ? null : event(random);
      encoder.write(event, link, buffer);
      expected.add(expected(event, link, structured));
    }
    assertThat(messages(buffer)).isEqualTo(expected);
  }

  private static List<ReadResp> messages(ReplyBuffer buffer) throws Exception {
    List<ReadResp> messages = new ArrayList<>();
    int sent = 0;
    while (sent < buffer.size()) {
      PackedMessages pack = buffer.pack(sent);
      messages.add(ReadResp.parseFrom(PackedMessages.MARSHALLER.stream(pack)));
      sent = pack.to();
    }
    return messages;
  }

  @Test
  void aPackedReplyContainsItsMarkerFollowedByAllMessages() throws Exception {
    var buffer = new ReplyBuffer(new PackMark(5, 6));
    assertThat(buffer.isEmpty()).isTrue();
    ReadResp first = ReadResp.newBuilder().setLastStreamPosition(300).build();
    ReadResp second = ReadResp.newBuilder().setLastStreamPosition(70_000).build();
    buffer.message(first);
    buffer.message(second);
    PackedMessages pack = buffer.pack(0);
    assertThat(pack.to()).isEqualTo(buffer.size());
    var bytes = new java.io.DataInputStream(PackedMessages.MARSHALLER.stream(pack));
    assertThat(bytes.readLong()).isEqualTo(5);
    assertThat(bytes.readLong()).isEqualTo(6);
    for (ReadResp message : List.of(first, second)) {
      assertThat(bytes.readByte()).isZero();
      assertThat(ReadResp.parseFrom(bytes.readNBytes(bytes.readInt()))).isEqualTo(message);
    }
    assertThat(bytes.read()).isEqualTo(-1);
    buffer.clear();
    assertThat(buffer.isEmpty()).isTrue();
  }
}
