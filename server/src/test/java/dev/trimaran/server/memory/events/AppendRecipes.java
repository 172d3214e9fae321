package dev.trimaran.server.memory.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.AppendRecordsRequest;
import dev.trimaran.events.client.records.AppendRequest;
import dev.trimaran.events.client.records.SchemaFormat;
import dev.trimaran.events.client.records.StreamsServiceGrpc;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.testsupport.Soak;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Every kind of append, with the largest events and with the most events. */
final class AppendRecipes {

  private static final long ID_PREFIX = 0xa99e4d;
  private static final AtomicLong IDS = new AtomicLong();
  private static final String STREAM = "appended";
  private static final String ANY = "options { " + Wire.stream(STREAM) + " any {} }";
  private static final Map<String, String> METADATA =
      Map.of("type", "t", "content-type", "application/octet-stream");

  private final Wire wire;

  interface Append {
    void send(int events, ByteString data) throws Exception;
  }

  AppendRecipes(Wire wire) {
    this.wire = wire;
  }

  /** Returns every method that appends, in a fixed order. */
  List<Map.Entry<MethodDescriptor<?, ?>, Append>> methods() {
    return List.of(
        Map.entry(
            StreamsGrpc.getAppendMethod(),
            (events, data) ->
                assertThat(unfinished(events, data).finish().next().hasSuccess()).isTrue()),
        Map.entry(StreamsGrpc.getBatchAppendMethod(), this::batch),
        Map.entry(StreamsServiceGrpc.getAppendSessionMethod(), this::session),
        Map.entry(StreamsServiceGrpc.getAppendRecordsMethod(), this::records),
        Map.entry(
            EventLogGrpc.getAppendEventsMethod(),
            (events, data) -> append(wire, STREAM, "t", Collections.nCopies(events, data))),
        Map.entry(EventLogGrpc.getImportEventsMethod(), this::importEvents));
  }

  List<Recipe> recipes() {
    Recipe unfinished =
        Recipe.of(
                "unfinished batch appends with long names",
                client -> unfinishedBatches(),
                Wire.name(StreamsGrpc.getBatchAppendMethod()))
            .withClients(4);
    return Stream.concat(
            methods().stream().map(method -> recipe(method.getKey(), method.getValue())),
            Stream.of(unfinished))
        .toList();
  }

  private static Recipe recipe(MethodDescriptor<?, ?> method, Append append) {
    return Recipe.of(
            "large " + method.getBareMethodName(),
            client -> {
              switch (client) {
                case 0 -> append.send(1, bytes(2_000_000));
                case 1 ->
                    Wire.unlessLimited(
                        () -> append.send(Soak.size(10_000, 100_000), ByteString.EMPTY));
                case 2, 3 -> Wire.unlessLimited(() -> append.send(2, bytes(16_000_000)));
                default -> Wire.unlessLimited(() -> append.send(1, bytes(3_000_000)));
              }
            },
            Wire.name(method))
        .withClients(7);
  }

  static ByteString bytes(int size) {
    return UnsafeByteOperations.unsafeWrap(new byte[size]);
  }

  static void append(Wire wire, String stream, String type, List<ByteString> events)
      throws InterruptedException {
    var write = StreamAppend.newBuilder().setStream(stream);
    events.forEach(data -> write.addEvents(event(type, data)));
    var request = AppendEventsRequest.newBuilder().addWrites(write).build();
    assertThat(wire.call(EventLogGrpc.getAppendEventsMethod(), request).hasWritten()).isTrue();
  }

  private static ProposedEvent event(String type, ByteString data) {
    ByteBuffer id = ByteBuffer.allocate(16).putLong(ID_PREFIX).putLong(IDS.incrementAndGet());
    return ProposedEvent.newBuilder()
        .setId(ByteString.copyFrom(id.flip()))
        .setType(type)
        .setContentType(ContentType.BINARY)
        .setData(data)
        .build();
  }

  private static UUID id() {
    return UUID.newBuilder()
        .setStructured(
            UUID.Structured.newBuilder()
                .setMostSignificantBits(ID_PREFIX)
                .setLeastSignificantBits(IDS.incrementAndGet()))
        .build();
  }

  private Exchange<AppendReq, AppendResp> unfinished(int events, ByteString data)
      throws IOException {
    var method = StreamsGrpc.getAppendMethod();
    var call = wire.open(method).send(Wire.request(method, ANY));
    for (int i = 0; i < events; i++) {
      var request = AppendReq.newBuilder();
      request.getProposedMessageBuilder().setId(id()).putAllMetadata(METADATA).setData(data);
      call.send(request.build());
    }
    return call;
  }

  private void batch(int events, ByteString data) throws Exception {
    var method = StreamsGrpc.getBatchAppendMethod();
    var request = Wire.request(method, ANY).toBuilder().setCorrelationId(id()).setIsFinal(true);
    for (int i = 0; i < events; i++) {
      request.addProposedMessagesBuilder().setId(id()).putAllMetadata(METADATA).setData(data);
    }
    var response = wire.call(method, request.build());
    if (response.hasError()) {
      throw Status.fromCodeValue(response.getError().getCodeValue())
          .withDescription(response.getError().getMessage())
          .asRuntimeException();
    }
  }

  private void unfinishedBatches() throws Exception {
    var method = StreamsGrpc.getBatchAppendMethod();
    var first = Wire.request(method, ANY.replace(STREAM, "n".repeat(60_000))).toBuilder();
    try (var call = wire.open(method)) {
      for (int i = 0; i < 400; i++) {
        call.send(first.setCorrelationId(id()).build());
      }
      Wire.unlessLimited(() -> assertThat(call.finish().poll()).isNull());
    }
  }

  private static List<AppendRecord> recordList(int events, ByteString data) {
    var record = AppendRecord.newBuilder().setStream(STREAM).setData(data);
    record.getSchemaBuilder().setName("t").setFormat(SchemaFormat.SCHEMA_FORMAT_BYTES);
    return Collections.nCopies(events, record.build());
  }

  private void session(int events, ByteString data) throws InterruptedException {
    var request =
        AppendRequest.newBuilder().setStream(STREAM).addAllRecords(recordList(events, data));
    assertThat(
            wire.call(StreamsServiceGrpc.getAppendSessionMethod(), request.build()).getPosition())
        .isPositive();
  }

  private void records(int events, ByteString data) throws InterruptedException {
    var request = AppendRecordsRequest.newBuilder().addAllRecords(recordList(events, data));
    assertThat(
            wire.call(StreamsServiceGrpc.getAppendRecordsMethod(), request.build()).getPosition())
        .isPositive();
  }

  private void importEvents(int events, ByteString data) throws InterruptedException {
    String stream = "imported-" + IDS.incrementAndGet();
    var request = ImportEventsRequest.newBuilder();
    for (int i = 0; i < events; i++) {
      request
          .addEventsBuilder()
          .setStream(stream)
          .setRevision(i)
          .setCreated(1)
          .setEvent(event("t", data));
    }
    assertThat(wire.call(EventLogGrpc.getImportEventsMethod(), request.build()).hasWritten())
        .isTrue();
  }
}
