package dev.trimaran.cache.cluster.model;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.codec.DecodeException;
import java.io.IOException;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the codec with recorded frames, whose encoding release 0.8.0 also uses. */
class MessageCodecTest {

  private static final Map<FrameKind, byte[]> RECORDED = new EnumMap<>(FrameKind.class);

  @BeforeAll
  static void readRecordedFrames() throws IOException {
    try (InputStream in =
        requireNonNull(MessageCodecTest.class.getResourceAsStream("frames-0.2.0.txt"))) {
      new String(in.readAllBytes(), US_ASCII)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .forEach(words ->
              RECORDED.put(FrameKind.valueOf(words[0]), HexFormat.of().parseHex(words[1])));
    }
  }

  private static Message decode(FrameKind kind) throws DecodeException {
    byte[] frame = requireNonNull(RECORDED.get(kind));
    WireReader in = new WireReader(frame);
    assertThat(FrameKind.of(in.small())).isEqualTo(kind);
    FrameHeader header = MessageCodec.readHeader(in);
    Message message = MessageCodec.read(kind, in);
    assertThat(MessageCodec.write(header, message, new Wire()).copy())
        .as("%s", kind)
        .isEqualTo(frame);
    return message;
  }

  @Test
  void everyReleasedFrameIsEncodedAgainWithTheSameBytes() throws DecodeException {
    assertThat(RECORDED).hasSize(FrameKind.UNUSED.ordinal() + 1);
    for (FrameKind kind : RECORDED.keySet()) {
      decode(kind);
    }
  }

  @Test
  void releasedFramesDecodeToTheExpectedFields() throws DecodeException {
    assertThat(decode(FrameKind.FENCE))
        .isEqualTo(new Message.Fence(List.of(new Message.NextEpoch(0, 0, 1))));
    assertThat(decode(FrameKind.MISSING))
        .isEqualTo(new Message.Missing(List.of(new Message.MissingPrimary(0, 2))));
    assertThat(((Message.Acknowledgements) decode(FrameKind.ACKNOWLEDGEMENT)).replicas())
        .containsExactly(new Acknowledgement(0, 2, 2, 2L << 40 | 6, true, 276_627_457, true));
  }

  @Test
  void theAcknowledgementOfANodeThatCannotWriteHasItsOwnKind() throws DecodeException {
    Message sent =
        new Message.Acknowledgements(
            0, false, List.of(new Acknowledgement(0, 2, 2, 6, true, 7, true)), DiskState.FULL);
    WireReader in =
        new WireReader(MessageCodec.write(new FrameHeader(1, 2, 3), sent, new Wire()).copy());
    FrameKind kind = requireNonNull(FrameKind.of(in.small()));
    assertThat(kind).isEqualTo(FrameKind.UNWRITABLE_ACKNOWLEDGEMENT);
    MessageCodec.readHeader(in);
    assertThat(MessageCodec.read(kind, in)).isEqualTo(sent);
  }

  @Test
  void aMessageKindFromALaterReleaseDecodesAsUnknown() {
    assertThat(FrameKind.of(127)).isNull();
  }
}
