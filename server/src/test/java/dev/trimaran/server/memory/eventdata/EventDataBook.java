package dev.trimaran.server.memory.eventdata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.log.AppendCondition;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.EventQuery;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.subjects.ExportReq;
import dev.trimaran.events.client.subjects.ForgetReq;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The event store's tables, index and encryption keys. Another book lists the operations. */
public final class EventDataBook implements RecipeBook {

  private static final int BATCH = 2500;

  private static final int STREAMS = 85_000;

  /** Enough events to fill the table of recent IDs and most of the second index segment. */
  private static final int EVENTS = 120_000;

  private static final String APPEND = "grpc trimaran.events.v1.EventLog/AppendEvents";
  private static final String READ = "grpc trimaran.events.v1.EventLog/ReadEvents";
  private static final String SUBJECTS = "grpc trimaran.events.subjects.Subjects/";
  private static final int KEYS = 40;

  private final ManagedChannel channel;
  private final AtomicLong ids = new AtomicLong();

  public EventDataBook(Target target) {
    channel =
        Grpc.newChannelBuilderForAddress(
                Target.HOST, target.events(), InsecureChannelCredentials.create())
            .maxInboundMessageSize(64 << 20)
            .build();
  }

  @Override
  public Set<String> operations() {
    return Set.of();
  }

  @Override
  public Map<String, String> bounded() {
    return Map.of();
  }

  @Override
  public List<Recipe> recipes() {
    return List.of(
        Recipe.of(
                "small reads in the append with the most events",
                client -> readOne("data-many", 1 + 190L * client),
                READ)
            .before(() -> appendLargest("data-many", 100_000, 0))
            .withClients(64),
        Recipe.of(
                "small reads in the largest append",
                client -> readOne("data-wide", 1 + client),
                READ)
            .before(() -> appendLargest("data-wide", 4000, 8 << 10))
            .withClients(64),
        Recipe.of("conflicts that are compared with large events", client -> conflict(), APPEND)
            .before(() -> appendLargest("data-conflict", 8, 2 << 20))
            .withClients(64),
        Recipe.of("queries and conditions with the most terms", client -> query(), READ, APPEND)
            .withClients(64),
        Recipe.of("many new tags", client -> appendNames(1000, 64, 1), APPEND).withClients(8),
        Recipe.of("long new tags", client -> appendNames(40, 1, 60_000), APPEND),
        Recipe.of(
            "stream metadata with many JSON values",
            client -> tryAppend(write("$$data-json").addEvents(event().setData(manyValues()))),
            APPEND),
        Recipe.of(
            "a subject among many JSON values",
            client -> tryAppend(write("data-keys").addEvents(event().setMetadata(manyValues()))),
            APPEND),
        Recipe.of(
                "export and import of the longest subjects",
                client -> copyKeys(),
                SUBJECTS + "Export",
                SUBJECTS + "Import")
            .before(() -> addKeys("kept")),
        Recipe.of("erasure of the longest subjects", this::erase, SUBJECTS + "Forget")
            .before(() -> addKeys("erased"))
            .withClients(KEYS - 1));
  }

  /** Halves an append until the node has memory for it. An eighth of the original size must fit. */
  private void appendLargest(String stream, int maxEvents, int eventBytes) {
    ByteString data = ByteString.copyFrom(new byte[eventBytes]);
    for (int events = maxEvents; events >= maxEvents / 8; events /= 2) {
      var write = write(stream);
      for (int i = 0; i < events; i++) {
        write.addEvents(event().setData(data));
      }
      if (tryAppend(write)) {
        return;
      }
    }
    throw new AssertionError("the node has rejected all appends to " + stream);
  }

  private boolean tryAppend(StreamAppend.Builder write) {
    try {
      assertThat(
              log()
                  .appendEvents(AppendEventsRequest.newBuilder().addWrites(write).build())
                  .hasWritten())
          .isTrue();
      return true;
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode())
          .as(e.getMessage())
          .isIn(Status.Code.RESOURCE_EXHAUSTED, Status.Code.UNAVAILABLE);
      assertThat(e).hasMessageContaining("memory");
      return false;
    }
  }

  private void readOne(String stream, long revision) {
    var request =
        ReadEventsRequest.newBuilder().setStream(stream).setFrom(revision).setMaxEvents(1);
    assertThat(log().readEvents(request.build()).getEvents(0).getRevision()).isEqualTo(revision);
  }

  private void conflict() {
    var write =
        write("data-conflict")
            .setExpectation(StreamAppend.Expectation.NO_STREAM)
            .addEvents(event());
    assertThat(
            log()
                .appendEvents(AppendEventsRequest.newBuilder().addWrites(write).build())
                .hasRefused())
        .isTrue();
  }

  private void query() {
    var query = EventQuery.newBuilder();
    for (int i = 0; i < 1024; i++) {
      query.addItemsBuilder().addTypes("filled");
    }
    var read = ReadEventsRequest.newBuilder().setMatching(query).setMaxEvents(10);
    assertThat(log().readEvents(read.build()).getEventsList()).hasSize(10);
    var append =
        AppendEventsRequest.newBuilder()
            .addWrites(write("data-names").addEvents(event()))
            .setCondition(AppendCondition.newBuilder().setNone(query));
    assertThat(log().appendEvents(append.build()).hasConditionFailed()).isTrue();
  }

  private void appendNames(int events, int tags, int length) {
    var write = write("data-names");
    for (int i = 0; i < events; i++) {
      var event = event();
      for (int tag = 0; tag < tags; tag++) {
        event.addTags("x".repeat(length) + ids.incrementAndGet());
      }
      write.addEvents(event);
    }
    tryAppend(write);
  }

  private static ByteString manyValues() {
    return ByteString.copyFromUtf8("{\"$subject\":\"s\",\"a\":[" + "{},".repeat(700_000) + "0]}");
  }

  private static String subject(String prefix, int number) {
    return prefix + "x".repeat(1000) + number;
  }

  private void addKeys(String prefix) {
    var write = write("data-keys");
    for (int i = 0; i < KEYS; i++) {
      write.addEvents(
          event()
              .setMetadata(
                  ByteString.copyFromUtf8("{\"$subject\":\"" + subject(prefix, i) + "\"}")));
    }
    assertThat(tryAppend(write)).isTrue();
  }

  private void copyKeys() throws Exception {
    var export = subjects().export(ExportReq.getDefaultInstance());
    var copy = subjects().import_();
    for (SubjectKey key = export.read(); key != null; key = export.read()) {
      copy.write(key);
    }
    copy.halfClose();
    assertThat(copy.read().getTaken()).isGreaterThanOrEqualTo(KEYS);
  }

  private void erase(int client) throws Exception {
    assertThat(
            subjects()
                .forget(ForgetReq.newBuilder().setSubject(subject("erased", client)).build())
                .getForgotten())
        .isTrue();
  }

  private SubjectsGrpc.SubjectsBlockingV2Stub subjects() {
    return SubjectsGrpc.newBlockingV2Stub(channel)
        .withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void fill() {
    for (int first = 0; first < EVENTS; first += BATCH) {
      append(first);
    }
  }

  /** Appends one event for each number in a batch. */
  private void append(int first) {
    var request = AppendEventsRequest.newBuilder();
    for (int number = first; number < first + BATCH; number++) {
      request.addWrites(write("fill-" + number % STREAMS).addEvents(event()));
    }
    assertThat(log().appendEvents(request.build()).hasWritten()).isTrue();
  }

  @Override
  public void checkSmallRequest() {
    checkStream(7);
  }

  @Override
  public void checkData() {
    for (int number = 0; number < STREAMS; number += 499) {
      checkStream(number);
    }
  }

  private void checkStream(int number) {
    var request = ReadEventsRequest.newBuilder().setStream("fill-" + number).setMaxEvents(9);
    assertThat(log().readEvents(request.build()).getEventsList())
        .hasSize(number < EVENTS - STREAMS ? 2 : 1);
  }

  private static StreamAppend.Builder write(String stream) {
    return StreamAppend.newBuilder().setStream(stream).setExpectation(StreamAppend.Expectation.ANY);
  }

  private ProposedEvent.Builder event() {
    ByteBuffer id = ByteBuffer.allocate(16).putLong(7).putLong(ids.incrementAndGet()).flip();
    return ProposedEvent.newBuilder().setId(ByteString.copyFrom(id)).setType("filled");
  }

  private EventLogGrpc.EventLogBlockingStub log() {
    return EventLogGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
