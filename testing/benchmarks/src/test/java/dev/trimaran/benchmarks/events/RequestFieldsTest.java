package dev.trimaran.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The generated protocol classes can parse the hand-encoded appends. */
final class RequestFieldsTest {

  private static List<byte[]> write(Appends appends, int client) {
    ByteBuf request = Unpooled.buffer();
    appends.write(request, client);
    List<byte[]> messages = new ArrayList<>();
    while (request.isReadable()) {
      assertThat(request.readByte()).as("not compressed").isZero();
      byte[] message = new byte[request.readInt()];
      request.readBytes(message);
      messages.add(message);
    }
    return messages;
  }

  private static String name(StreamIdentifier stream) {
    return stream.getStreamName().toStringUtf8();
  }

  @Test
  void anAppendExpectsTheLastRevisionAndHasUniqueEventIds() throws Exception {
    var appends = new AppendCalls("run", 2, 3, 256);
    List<byte[]> first = write(appends, 1);
    List<byte[]> second = write(appends, 1);

    assertThat(AppendReq.parseFrom(first.getFirst()).getOptions().hasNoStream()).isTrue();
    AppendReq.Options options = AppendReq.parseFrom(second.getFirst()).getOptions();
    assertThat(name(options.getStreamIdentifier())).isEqualTo("run-1");
    assertThat(options.getRevision()).isEqualTo(2);

    List<AppendReq.ProposedMessage> events = new ArrayList<>();
    for (List<byte[]> append : List.of(first, second)) {
      for (byte[] event : append.subList(1, append.size())) {
        events.add(AppendReq.parseFrom(event).getProposedMessage());
      }
    }
    assertThat(events)
        .hasSize(6)
        .allSatisfy(event -> {
          assertThat(event.getData().size()).isEqualTo(256);
          assertThat(event.getMetadataMap()).containsEntry("type", "benchmark");
        });
    assertThat(events.stream().map(AppendReq.ProposedMessage::getId).distinct()).hasSize(6);
  }

  @Test
  void encodesABatchAppendAsOneMessageAndChecksItsResponse() throws Exception {
    var appends = new BatchAppends("run", 2, 3, 256);
    BatchAppendReq first = BatchAppendReq.parseFrom(write(appends, 1).getFirst());
    List<byte[]> messages = write(appends, 1);
    BatchAppendReq second = BatchAppendReq.parseFrom(messages.getFirst());

    assertThat(messages).hasSize(1);
    assertThat(first.getOptions().hasNoStream()).isTrue();
    assertThat(name(second.getOptions().getStreamIdentifier())).isEqualTo("run-1");
    assertThat(second.getOptions().getStreamPosition()).isEqualTo(2);
    assertThat(second.getOptions().getDeadline().getSeconds()).isPositive();
    assertThat(second.getIsFinal()).isTrue();
    List<BatchAppendReq.ProposedMessage> events = new ArrayList<>(first.getProposedMessagesList());
    events.addAll(second.getProposedMessagesList());
    assertThat(events).hasSize(6).allMatch(event -> event.getData().size() == 256);
    assertThat(events.stream().map(BatchAppendReq.ProposedMessage::getId).distinct()).hasSize(6);

    var answer = BatchAppendResp.newBuilder().setCorrelationId(second.getCorrelationId());
    assertThat(isRight(appends, answer.setError(BatchAppendResp.newBuilder().getErrorBuilder())))
        .isFalse();
    assertThat(isRight(appends, answer.setSuccess(BatchAppendResp.Success.newBuilder()))).isTrue();
  }

  private static boolean isRight(BatchAppends appends, BatchAppendResp.Builder answer) {
    byte[] bytes = answer.build().toByteArray();
    return appends.isCorrect(1, bytes[appends.checkedByteOffset()], bytes.length);
  }
}
