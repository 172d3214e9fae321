package dev.trimaran.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.testsupport.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EventParserTest {

  private static ReadResp event(long number, byte[] data) {
    return ReadResp.newBuilder()
        .setEvent(
            ReadResp.ReadEvent.newBuilder()
                .setCommitPosition(number)
                .setEvent(
                    ReadResp.ReadEvent.RecordedEvent.newBuilder()
                        .setId(
                            UUID.newBuilder()
                                .setStructured(
                                    UUID.Structured.newBuilder()
                                        .setMostSignificantBits(-number)
                                        .setLeastSignificantBits(number)))
                        .setStreamIdentifier(
                            StreamIdentifier.newBuilder()
                                .setStreamName(ByteString.copyFromUtf8("s")))
                        .setStreamRevision(number)
                        .putMetadata("type", "t" + number)
                        .putMetadata("created", "1")
                        .setData(ByteString.copyFrom(data))))
        .build();
  }

  @Test
  @Tag("seeded")
  void eventsAreParsedHoweverTheInputIsSplit() {
    Seeds.forEach(1, seed -> parseInRandomChunks(new SplittableRandom(seed)));
  }

  private static void parseInRandomChunks(SplittableRandom random) {
    ByteBuf answer = Unpooled.buffer();
    long bytes = 0;
    for (int i = 1; i <= 500; i++) {
      byte[] message = event(i, new byte[i * 10]).toByteArray();
      answer.writeByte(0).writeInt(message.length).writeBytes(message);
      bytes += i * 10;
    }
    byte[] end = ReadResp.newBuilder().setLastStreamPosition(500).build().toByteArray();
    answer.writeByte(0).writeInt(end.length).writeBytes(end);
    var parser = new EventParser();
    parser.reset();
    while (answer.isReadable()) {
      parser.add(answer.readSlice(Math.min(answer.readableBytes(), 1 + random.nextInt(40_000))));
    }
    assertThat(parser.events()).isEqualTo(500);
    assertThat(parser.dataBytes()).isEqualTo(bytes);
    assertThat(parser.last().id()).isEqualTo(new java.util.UUID(-500, 500));
    assertThat(parser.last().type()).isEqualTo("t500");
    assertThat(parser.last().revision()).isEqualTo(500);
  }
}
