package dev.trimaran.events.node.api;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.AwaitEventsRequest;
import dev.trimaran.events.client.log.AwaitEventsResponse;
import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.DeleteStreamRequest;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReadEventsResponse;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.log.TruncateStreamRequest;
import dev.trimaran.events.client.log.TruncateStreamResponse;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.node.NodeOnFiles;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.log.EventLogContext;
import dev.trimaran.events.node.log.EventLogService;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.write.Truncation;
import dev.trimaran.io.SystemClock;
import dev.trimaran.testsupport.Await;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node checks the events that a client has seen. */
final class SeenEventsTest {

  private static final long OTHER_INCARNATION = 2;

  private final StalledDisk disk = new StalledDisk();
  private ApiFixture fixture;
  private EventLogService service;
  private long incarnation;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture =
        new ApiFixture(
            NodeOnFiles.start(directory, ApiFixture.config(), disk::decorate),
            ApiFixture.LIMITS,
            new CallMemory(MemoryAccount.forRoles(Purpose.EVENT_DATA), new SystemClock()));
    fixture.node().raft().readIndex().join();
    EventServices services = fixture.services();
    service =
        new EventLogService(
            new EventLogContext(
                services.reader(),
                fixture.node().queries(),
                services.writer(),
                new Truncation(services.reader(), new SeededRandomness(5)),
                services.barrier(),
                services.clock(),
                services.randomness(),
                services.memory()));
    incarnation = append("old", 0, 100, List.of()).next().getIncarnation();
  }

  @AfterEach
  void stop() {
    disk.resume();
    fixture.close();
  }

  private static ByteString id(int number) {
    return ByteString.copyFromUtf8("0".repeat(15) + number);
  }

  private static List<SeenEvent> seen(long position, int id, long incarnation) {
    return List.of(
        SeenEvent.newBuilder()
            .setPosition(position)
            .setId(id(id))
            .setIncarnation(incarnation)
            .build());
  }

  private Answers<AppendEventsResponse> append(
      String stream, int id, int bytes, List<SeenEvent> seen) {
    var event =
        ProposedEvent.newBuilder()
            .setId(id(id))
            .setType("Happened")
            .addTags("trimaran:erasure") // Makes a scavenge include the active log segment.
            .setContentType(ContentType.BINARY)
            .setData(ByteString.copyFrom(new byte[bytes]));
    var write = StreamAppend.newBuilder().setStream(stream).addEvents(event);
    var answers = new Answers<AppendEventsResponse>();
    service.appendEvents(
        AppendEventsRequest.newBuilder().addWrites(write).addAllSeen(seen).build(), answers);
    return answers;
  }

  private Answers<AppendEventsResponse> delete(List<SeenEvent> seen) {
    var answers = new Answers<AppendEventsResponse>();
    var guard = StreamAppend.newBuilder().setStream("old");
    service.deleteStream(
        DeleteStreamRequest.newBuilder().setGuard(guard).addAllSeen(seen).build(), answers);
    return answers;
  }

  private Answers<ReadEventsResponse> read(ReadEventsRequest.Builder request) {
    var answers = new Answers<ReadEventsResponse>();
    service.readEvents(request.setStream("old").build(), answers);
    return answers;
  }

  private void evictFirstEvent() throws IOException {
    for (int id = 1; id <= 4; id++) {
      append("hot", id, 30_000, List.of()).next();
    }
    assertThat(MemoryOnly.attempt(() -> fixture.node().reader().idAt(0))).isNull();
  }

  @Test
  void everyCallFailsWithoutEffectIfAnEventIsMissingOrReplaced() {
    for (List<SeenEvent> lost :
        List.of(
            seen(0, 9, OTHER_INCARNATION),
            seen(1, 9, OTHER_INCARNATION),
            seen(1, 9, incarnation))) {
      List<SeenEvent> seen = new ArrayList<>(seen(0, 0, incarnation));
      seen.addAll(lost);
      var truncated = new Answers<TruncateStreamResponse>();
      service.truncateStream(
          TruncateStreamRequest.newBuilder().setStream("old").setBefore(1).addAllSeen(seen).build(),
          truncated);
      var awaited = new Answers<AwaitEventsResponse>();
      service.awaitEvents(AwaitEventsRequest.newBuilder().addAllSeen(seen).build(), awaited);
      var read = read(ReadEventsRequest.newBuilder().addAllSeen(seen));

      for (Answers<?> call :
          List.of(truncated, awaited, read, append("new", 1, 0, seen), delete(seen))) {
        var failure = call.failure();
        assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(Answers.trailer(failure, "exception")).isEqualTo("lost-events");
      }
      assertThat(fixture.node().reader().nextPosition()).isOne();
    }
  }

  @Test
  void anEventOfThisIncarnationNeedsNeitherTheDiskNorAnotherThread() throws IOException {
    evictFirstEvent();
    List<Thread> writers = new ArrayList<>();
    fixture.writing(writer ->
        command -> {
          writers.add(Thread.currentThread());
          return writer.write(command);
        });
    disk.stall();

    assertThat(append("hot", 5, 0, seen(0, 0, incarnation)).next().hasWritten()).isTrue();

    assertThat(writers).containsExactly(Thread.currentThread());
  }

  @Test
  void anEventOfAnotherIncarnationIsReadInTheBackgroundWhileOtherAppendsContinue()
      throws IOException {
    evictFirstEvent();
    disk.stall();

    var delayed = append("hot", 5, 0, seen(0, 0, OTHER_INCARNATION));
    Await.until("the lookup", () -> !disk.waiting().isEmpty());
    assertThat(append("hot", 6, 0, seen(0, 0, incarnation)).next().getWritten().getPosition())
        .isEqualTo(5);
    disk.resume();

    assertThat(delayed.next().getWritten().getPosition()).isEqualTo(6);
  }

  @Test
  void aLaggingNodeCatchesUpBeforeItDecides() {
    fixture.catchingUp = () -> append("late", 1, 0, List.of()).next();

    assertThat(append("new", 2, 0, seen(1, 1, OTHER_INCARNATION)).next().hasWritten()).isTrue();
  }

  @Test
  void aLaggingNodeWithoutALeaderIsUnavailable() {
    fixture.catchingUp =
        () -> {
          throw Failures.notLeader(null);
        };

    var failure = append("new", 2, 0, seen(1, 1, OTHER_INCARNATION)).failure();

    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(Answers.trailer(failure, "trimaran-written")).isEqualTo("none");
  }

  @Test
  void aScavengedEventIsStillComparedByItsId() throws IOException {
    append("old", 1, 900_000, List.of()).next();
    delete(List.of()).next();
    fixture.node().scavenging().start();
    Await.until(
        "the scavenge",
        () -> fixture.node().scavenging().status().state() == ScavengeStatus.State.COMPLETED);
    assertThat(fixture.node().reader().readAll(0, Direction.FORWARDS, 2, 1 << 20).events())
        .isEmpty();

    for (int position = 0; position < 2; position++) {
      assertThat(
              append("new", 2, 0, seen(position, position, OTHER_INCARNATION)).next().hasWritten())
          .isTrue();
      assertThat(append("new", 3, 0, seen(position, 9, OTHER_INCARNATION)).failureCode())
          .isEqualTo(Status.Code.FAILED_PRECONDITION);
    }
  }

  @Test
  void rejectsMalformedAndTooManyEvents() {
    for (List<SeenEvent> seen :
        List.of(
            seen(-1, 0, OTHER_INCARNATION),
            List.of(SeenEvent.getDefaultInstance()),
            nCopies(65, seen(0, 0, incarnation).getFirst()))) {
      assertThat(append("new", 1, 0, seen).failureCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    }
  }

  @Test
  void reportsAShorterLogToAClientThatListsNoEvents() {
    var failure = read(ReadEventsRequest.newBuilder().setApplied(2)).failure();

    assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(failure).hasMessageContaining("restored from a backup");
  }
}
