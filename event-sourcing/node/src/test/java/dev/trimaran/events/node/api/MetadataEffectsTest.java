package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.KurrentFixture.failure;
import static dev.trimaran.events.node.api.KurrentFixture.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import io.grpc.StatusRuntimeException;
import io.kurrent.dbclient.AppendStreamRequest;
import io.kurrent.dbclient.DeleteStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.StreamDeletedException;
import io.kurrent.dbclient.StreamMetadata;
import io.kurrent.dbclient.StreamNotFoundException;
import io.kurrent.dbclient.StreamState;
import io.kurrent.dbclient.WrongExpectedVersionException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests metadata and links on streams without events of their own. Tests share one node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MetadataEffectsTest {

  private KurrentFixture fixture;
  private KurrentDBClient client;
  private long ids;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    fixture = new KurrentFixture(directory);
    client = fixture.client;
  }

  @AfterAll
  void stop() {
    fixture.close();
  }

  /** Bypasses the services to write with a given creation time. */
  private void write(String stream, String type, String data, long created) {
    var event =
        new ProposedEvent(
            new EventId(1, ++ids),
            type,
            ContentType.JSON,
            data.getBytes(UTF_8),
            new byte[0],
            List.of());
    var write = new StreamAppend(stream, ExpectedRevision.ANY, List.of(event));
    get(fixture.node.node().writer().write(new EventCommand.Append(created, List.of(write), null)));
  }

  private void metadata(String stream, String json) {
    write("$$" + stream, "$metadata", json, 0);
  }

  private List<ResolvedEvent> read(String stream, ReadStreamOptions options) {
    return get(client.readStream(stream, options)).getEvents();
  }

  private List<Long> revisions(String stream) {
    List<Long> forwards = revisions(read(stream, ReadStreamOptions.get()));
    assertThat(revisions(read(stream, ReadStreamOptions.get().backwards().fromEnd())))
        .isEqualTo(forwards.reversed());
    return forwards;
  }

  private static List<Long> revisions(List<ResolvedEvent> events) {
    return events.stream().map(event -> event.getOriginalEvent().getRevision()).toList();
  }

  private static DeleteStreamOptions expecting(StreamState state) {
    return DeleteStreamOptions.get().streamState(state);
  }

  @Test
  void metadataAloneMakesAStreamExist() {
    failure(
        fixture.append("a", StreamState.streamExists(), 0, 2), WrongExpectedVersionException.class);
    List.of("a", "b", "c").forEach(stream -> metadata(stream, "{}"));
    assertThat(get(fixture.append("a", StreamState.streamExists(), 0, 2)).getNextExpectedRevision())
        .isEqualTo(StreamState.streamRevision(1));
    assertThat(revisions("a")).containsExactly(0L, 1L);
    get(client.deleteStream("b", expecting(StreamState.streamExists())));
    get(client.tombstoneStream("c", expecting(StreamState.streamExists())));
    failure(fixture.append("c", StreamState.any(), 0, 1), StreamDeletedException.class);
  }

  /** Runs another client's write after the node has read the stream, but before its proposal. */
  private void beforeNextWrite(Runnable other) {
    var first = new AtomicBoolean(true);
    fixture.node.writing(writer -> {
      if (first.getAndSet(false)) {
        other.run();
      }
      return writer;
    });
  }

  @Test
  void aStreamExistsCheckSeesConcurrentMetadataWrites() {
    beforeNextWrite(() -> metadata("late", "{}"));
    get(fixture.append("late", StreamState.streamExists(), 0, 1));
    metadata("gone", "{}");
    beforeNextWrite(() -> metadata("gone", "{\"$tb\":" + Long.MAX_VALUE + "}"));
    failure(fixture.append("gone", StreamState.streamExists(), 0, 1), StreamDeletedException.class);
  }

  @Test
  void aStreamWithOnlyMetadataIsDeletedAndWrittenAgain() {
    failure(client.deleteStream("d"), WrongExpectedVersionException.class);
    metadata("d", "{\"$maxCount\":5}");
    get(client.deleteStream("d", expecting(StreamState.noStream())));
    failure(fixture.append("d", StreamState.streamExists(), 0, 1), StreamDeletedException.class);
    get(fixture.append("d", StreamState.noStream(), 0, 2));
    StreamMetadata revived = get(client.getStreamMetadata("d"));
    assertThat(revived.getTruncateBefore()).isZero();
    get(client.setStreamMetadata("d", revived));
    assertThat(revisions("d")).containsExactly(0L, 1L);
  }

  @Test
  void retentionLimitsApplyToLinkStreams() {
    for (int i = 0; i < 20; i++) {
      write("limited-" + i % 2, "Limited", "{}", i < 17 ? 1 : Long.MAX_VALUE / 100_000);
    }
    for (String stream : List.of("$ce-limited", "$et-Limited")) {
      metadata(stream, "{\"$maxCount\":2}");
      assertThat(revisions(stream)).containsExactly(18L, 19L);
      metadata(stream, "{\"$tb\":16}");
      assertThat(revisions(stream)).containsExactly(16L, 17L, 18L, 19L);
      metadata(stream, "{\"$tb\":99}");
      assertThat(revisions(stream)).isEmpty();
      metadata(stream, "{\"$maxAge\":60}");
      assertThat(revisions(stream)).containsExactly(17L, 18L, 19L);
      metadata(stream, "{}");
      assertThat(revisions(stream)).hasSize(20);
    }
  }

  @Test
  void aSoftDeleteHidesOnlyEarlierLinks() {
    get(fixture.append("soft-1", StreamState.any(), 0, 2));
    metadata("$ce-soft", "{\"$tb\":" + Long.MAX_VALUE + "}");
    failure(client.readStream("$ce-soft", ReadStreamOptions.get()), StreamNotFoundException.class);
    get(fixture.append("soft-1", StreamState.any(), 2, 3));
    assertThat(revisions("$ce-soft")).containsExactly(2L);
  }

  @Test
  void rejectsMaxCountOnTheAllStreamAndOnIndexes() {
    var limit = new StreamMetadata();
    limit.setMaxCount(1L);
    for (String name : List.of("$all", "$idx-ce-order")) {
      assertThat(failure(client.setStreamMetadata(name, limit), StatusRuntimeException.class))
          .hasMessageContaining("have no effect on " + name);
      get(client.setStreamMetadata(name, new StreamMetadata()));
    }
  }

  @Test
  void aCategoryOfLinksResolvesToTheirEvents() {
    write("source", "Placed", "{}", 1);
    write("view-\"1\"", "$>", "0@source", 1);
    ResolvedEvent found = read("$ce-view", ReadStreamOptions.get().resolveLinkTos()).getFirst();
    assertThat(found.getEvent().getEventType()).isEqualTo("Placed");
    assertThat(new String(found.getLink().getUserMetadata(), UTF_8))
        .isEqualTo("{\"$causedBy\":\"" + new UUID(1, ids) + "\",\"$o\":\"view-\\\"1\\\"\"}");
  }

  @Test
  void aLinkIntoACategoryResolves() {
    write("target-1", "Placed", "{}", 1);
    write("pointers", "$>", "0@$ce-target", 1);
    write("pointers", "$>", "-1@$ce-target", 1);
    List<ResolvedEvent> found = read("pointers", ReadStreamOptions.get().resolveLinkTos());
    assertThat(found.getFirst().getEvent().getStreamId()).isEqualTo("$ce-target");
    assertThat(found.getLast().getEvent()).isNull();
  }

  private static EventData json(String text) {
    return EventData.builderAsJson("$metadata", text.replace('\'', '"').getBytes(UTF_8)).build();
  }

  private static void assertInvalid(CompletableFuture<?> call, String reason) {
    assertThat(failure(call, StatusRuntimeException.class))
        .hasMessageContainingAll("INVALID_ARGUMENT", reason);
  }

  @Test
  void rejectsMetadataThatKurrentDbIgnores() {
    Map.of(
            "{'$cacheControl':null,'$tb':2}",
            "$cacheControl must be omitted",
            "{'$maxCount':'5'}",
            "$maxCount must be",
            "{'$maxAge':1.5}",
            "$maxAge must be",
            "{'$maxAge':922337203686}",
            "$maxAge must be",
            "{'$tb':9223372036854776000}",
            "$tb must be",
            "{'$tmp':1}",
            "$tmp must be",
            "{'$acl':{'$r':[1]}}",
            "$acl must be",
            "{'$acl':'$userStreamAcl','$maxCount':1}",
            "$acl must be",
            "\uFEFF{'$maxCount':1}",
            "byte order mark",
            "{'$maxCount':1",
            "JSON object")
        .forEach(
            (text, reason) -> assertInvalid(client.appendToStream("$$strict", json(text)), reason));
    var binary = EventData.builderAsBinary("$metadata", "{}".getBytes(UTF_8)).build();
    assertInvalid(client.appendToStream("$$strict", binary), "application/json");
  }

  @Test
  void aStreamWithIrregularMetadataCanBeDeletedAndWrittenAgain() {
    for (String text : List.of("", "{'$maxAge':null}", "{'$acl':'$systemStreamAcl'}")) {
      get(client.appendToStream("$$irregular", json(text)));
      get(client.deleteStream("irregular"));
      get(client.appendToStream("irregular", json("1")));
      assertThat(revisions("irregular")).hasSize(1);
    }
  }

  @Test
  void theDefaultAclsCannotBeDeletedOrMalformed() {
    get(client.appendToStream("$settings", json("{'$userStreamAcl':{'$r':'bob'}}")));
    assertInvalid(client.appendToStream("$settings", json("{'$userStreamAcl':1}")), "must be");
    assertInvalid(client.appendToStream("$$$settings", json("{'$maxAge':1}")), "default ACLs");
    assertInvalid(client.deleteStream("$settings"), "default ACLs");
    assertInvalid(client.tombstoneStream("$settings"), "default ACLs");
  }

  @Test
  void theDefaultUsersAreListedWithoutBeingInTheLog() {
    assertThat(revisions("$users")).containsExactly(0L, 1L);
    assertThat(read("$users", ReadStreamOptions.get().maxCount(1)))
        .map(each -> new String(each.getEvent().getEventData(), UTF_8))
        .containsExactly("admin");
    assertThat(read("$users", ReadStreamOptions.get().fromRevision(2))).isEmpty();
    assertThat(get(client.readAll()).getEvents())
        .noneMatch(each -> each.getEvent().getStreamId().equals("$users"));
  }

  /** The manual recommends this call in place of the Java client's {@code appendRecords}. */
  @Test
  void aMultiStreamAppendToADeletedStreamCompletesWithAnError() {
    write("hidden", "Placed", "{}", 1);
    get(client.deleteStream("hidden"));
    get(client.tombstoneStream("ended"));
    for (String stream : List.of("hidden", "ended")) {
      for (var state : List.of(StreamState.streamExists(), StreamState.streamRevision(5))) {
        var request = new AppendStreamRequest(stream, List.of(json("1")).iterator(), state);
        assertThat(failure(client.multiStreamAppend(List.of(request).iterator()), Exception.class))
            .hasMessageFindingMatch("deleted|tombstoned|Expected 5");
      }
    }
  }
}
