package dev.trimaran.raft.kv.api.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RangeStreamResponse;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RangeStreamTest {

  private static final int KEYS = 40;
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).build();

  private final ApiFixture fixture = new ApiFixture();
  private final KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(fixture.channel);

  RangeStreamTest() throws IOException {}

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private long putAll(String letter) {
    ByteString value = bytes(letter.repeat(RangeStream.CHUNK_BYTES / 2));
    long revision = 0;
    for (int i = 0; i < KEYS; i++) {
      var put = PutRequest.newBuilder().setKey(bytes("k" + i)).setValue(value).build();
      revision = kv.put(put).getHeader().getRevision();
    }
    return revision;
  }

  private static List<RangeResponse> chunks(Iterator<RangeStreamResponse> stream) {
    List<RangeResponse> chunks = new ArrayList<>();
    stream.forEachRemaining(chunk -> chunks.add(chunk.getRangeResponse()));
    return chunks;
  }

  private static RangeResponse merge(List<RangeResponse> chunks) {
    var merged = RangeResponse.newBuilder();
    chunks.forEach(merged::mergeFrom);
    return merged.build();
  }

  private RangeResponse range(RangeRequest request) {
    return kv.withMaxInboundMessageSize(Integer.MAX_VALUE).range(request);
  }

  @BeforeEach
  void fill() {
    putAll("a");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void theMergedChunksEqualTheResponseOfRange() {
    for (var request :
        List.of(
            ALL.toBuilder(),
            ALL.toBuilder().setLimit(7),
            ALL.toBuilder().setCountOnly(true),
            ALL.toBuilder().setRevision(5),
            ALL.toBuilder().setSortOrder(RangeRequest.SortOrder.DESCEND),
            RangeRequest.newBuilder().setKey(bytes("missing")))) {
      List<RangeResponse> chunks = chunks(kv.rangeStream(request.build()));
      assertThat(merge(chunks).equals(range(request.build()))).as("%s", request).isTrue();
      assertThat(chunks.stream().filter(RangeResponse::hasHeader).count()).isOne();
      assertThat(chunks.getLast().hasHeader()).isTrue();
    }
    assertThat(chunks(kv.rangeStream(ALL)).size()).isEqualTo(KEYS / 2);
  }

  @Test
  void aCompactionDoesNotInterruptAStream() {
    RangeResponse before = range(ALL);
    Iterator<RangeStreamResponse> stream = kv.rangeStream(ALL);
    RangeResponse first = stream.next().getRangeResponse();
    var _ = kv.compact(CompactionRequest.newBuilder().setRevision(putAll("b")).build());
    assertThat(merge(List.of(first, merge(chunks(stream)))).equals(before)).isTrue();
    ApiFixture.assertRefused(
        Status.Code.OUT_OF_RANGE,
        KvError.COMPACTED.text(),
        () -> kv.rangeStream(ALL.toBuilder().setRevision(2).build()).next());
  }
}
