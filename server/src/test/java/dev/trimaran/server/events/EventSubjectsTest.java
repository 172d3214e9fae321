package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.subjects.ExportReq;
import dev.trimaran.events.client.subjects.ForgetReq;
import dev.trimaran.events.client.subjects.ImportResp;
import dev.trimaran.events.client.subjects.SubjectKey;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.restore.EventRestore;
import dev.trimaran.testsupport.Await;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests erasing personal data (crypto-shredding) in responses, on disk and in backups. */
class EventSubjectsTest {

  private static final String ANNA = "{\"$subject\":\"anna\",\"n\":1}";
  private static final String BERT = "{\"$subject\":\"bert\"}";
  private static final ByteString SECRET = ByteString.copyFromUtf8("anna lives in Main Street 7");
  private static final ByteString OTHER = ByteString.copyFromUtf8("bert lives next door to her");

  @TempDir private Path directory = Path.of("");

  private Path masterKeys = Path.of("");

  @BeforeEach
  void drawMasterKey() throws IOException {
    masterKeys = Files.writeString(directory.resolve("master.key"), "0f".repeat(32) + "\n");
  }

  private InProcessCluster trio(String name) throws IOException {
    return new InProcessCluster(
        directory.resolve(name), 3, "--roles=events", "--events-master-key-file=" + masterKeys);
  }

  /** Returns the files under a directory that contain the given bytes. */
  private static List<Path> holding(Path root, ByteString wanted) throws IOException {
    String text = wanted.toString(ISO_8859_1);
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            try {
              if (new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
                found.add(file);
              }
              return FileVisitResult.CONTINUE;
            } catch (NoSuchFileException e) {
              return visitFileFailed(file, e);
            }
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE; // The file was deleted concurrently.
            }
            throw failure;
          }
        });
    return found;
  }

  private static List<ByteString> data(List<ReadResp.ReadEvent> events) {
    return events.stream().map(event -> event.getEvent().getData()).toList();
  }

  private static void backUp(InProcessCluster store, Path to) throws IOException {
    try (BackupWriter writer = Backup.open(to).write(1 << 20)) {
      long position =
          new BackupTransfer(writer, (lastIndex, goalIndex) -> {})
              .run(BackupGrpc.newBlockingStub(store.channel(1, Port.EVENTS))::read);
      assertThat(position).isEqualTo(2);
    }
  }

  private static SubjectsGrpc.SubjectsBlockingStub subjects(InProcessCluster store, int node) {
    return SubjectsGrpc.newBlockingStub(store.channel(node, Port.EVENTS));
  }

  @Test
  @Tag("slow")
  void aFirstMasterKeyCanBeAddedWhileTheRejoinFlagIsStillSet() throws Exception {
    InProcessCluster before = new InProcessCluster(directory.resolve("flag"), 3, "--roles=events");
    try (before) {
      before.startAll();
    }
    String[] flags = {"--initial-cluster-state=rejoin", "--events-master-key-file=" + masterKeys};
    try (InProcessCluster after = before.startAll(flags)) {
      assertThat(EventCalls.append(after, 1, 1, ANNA, SECRET).hasSuccess()).isTrue();
      assertThat(data(EventCalls.all(after, 2))).containsExactly(SECRET);
    }
  }

  @Test
  @Tag("slow")
  void anErasedSubjectIsUnreadableOnEveryNodeAndAfterARestore() throws Exception {
    Path backup = directory.resolve("backup");
    List<SubjectKey> keys = new ArrayList<>();
    try (InProcessCluster store = trio("old").startAll()) {
      assertThat(EventCalls.append(store, 1, 1, ANNA, SECRET).hasSuccess()).isTrue();
      assertThat(EventCalls.append(store, 2, 2, BERT, OTHER).hasSuccess()).isTrue();
      for (int node = 1; node <= 3; node++) {
        assertThat(data(EventCalls.all(store, node))).containsExactly(SECRET, OTHER);
      }
      assertThat(holding(directory, SECRET)).as("the plain text is on no disk").isEmpty();
      backUp(store, backup);
      subjects(store, 1).export(ExportReq.getDefaultInstance()).forEachRemaining(keys::add);
      assertThat(keys).extracting(SubjectKey::getSubject).containsOnly("anna", "bert");

      ByteString wrapped =
          keys.stream()
              .filter(key -> key.getSubject().equals("anna"))
              .findFirst()
              .orElseThrow()
              .getWrapped();
      assertThat(holding(directory.resolve("old"), wrapped)).as("files with the key").isNotEmpty();
      ForgetReq anna = ForgetReq.newBuilder().setSubject("anna").build();
      assertThat(subjects(store, 3).forget(anna).getForgotten()).isTrue();
      assertThat(subjects(store, 2).forget(anna).getForgotten()).as("twice").isFalse();
      for (int node = 1; node <= 3; node++) {
        ReadResp.ReadEvent.RecordedEvent event = EventCalls.all(store, node).getFirst().getEvent();
        assertThat(event.getData()).isEmpty();
        assertThat(event.getCustomMetadata().toString(UTF_8))
            .isEqualTo("{\"$subject\":\"anna\",\"n\":1,\"$shredded\":true}");
      }

      Await.asserted(() -> assertThat(holding(directory.resolve("old"), wrapped)).isEmpty());
      assertThat(EventCalls.append(store, 1, 3, ANNA, OTHER).hasSuccess())
          .as("she may come back")
          .isTrue();
      assertThat(data(EventCalls.all(store, 2))).containsExactly(ByteString.EMPTY, OTHER, OTHER);
    }
    assertRestoreKeepsTheErasure(backup, keys);
  }

  /**
   * A restored cluster cannot decrypt even the remaining subjects until their keys are imported.
   */
  private void assertRestoreKeepsTheErasure(Path backup, List<SubjectKey> keys) throws Exception {
    InProcessCluster restored = trio("new");
    for (ServerConfig config : restored.configs()) {
      assertThat(EventRestore.run(config, backup)).isEqualTo(2);
    }
    try (restored) {
      restored.startAll();
      assertThat(data(EventCalls.all(restored, 1)))
          .containsExactly(ByteString.EMPTY, ByteString.EMPTY);
      assertThat(EventCalls.append(restored, 1, 4, BERT, SECRET).hasSuccess())
          .as("before the keys")
          .isTrue();
      SubjectKey bert =
          keys.stream().filter(key -> key.getSubject().equals("bert")).findFirst().orElseThrow();
      var answer = new java.util.concurrent.CompletableFuture<ImportResp>();
      var call =
          SubjectsGrpc.newStub(restored.channel(2, Port.EVENTS)).import_(new Answer<>(answer));
      call.onNext(bert);
      call.onCompleted();
      assertThat(answer.join().getTaken()).isEqualTo(1);
      assertThat(data(EventCalls.all(restored, 3)))
          .containsExactly(ByteString.EMPTY, OTHER, SECRET);
    }
  }

  private record Answer<T>(java.util.concurrent.CompletableFuture<T> future)
      implements io.grpc.stub.StreamObserver<T> {
    @Override
    public void onNext(T value) {
      future.complete(value);
    }

    @Override
    public void onError(Throwable failure) {
      future.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {}
  }

  @Test
  void aNodeThatHasKeysDoesNotStartWithoutTheMasterKey() throws Exception {
    var cluster = new InProcessCluster(directory, 1, "--roles=events");
    startReady(cluster.config(1, "--events-master-key-file=" + masterKeys)).close();
    assertThatThrownBy(() -> launch(cluster.config(1)).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("stores encryption keys for data subjects, but no master key");
  }

  @Test
  @Tag("slow")
  void rejectsPersonalDataWithoutAMasterKey() throws Exception {
    try (InProcessCluster store =
        new InProcessCluster(directory.resolve("clear"), 3, "--roles=events").startAll()) {
      assertThatThrownBy(() -> EventCalls.append(store, 1, 1, ANNA, SECRET))
          .isInstanceOf(StatusException.class)
          .hasMessageContaining("this event store has no master key");
      assertThat(EventCalls.all(store, 1)).isEmpty();
      assertThat(holding(directory, SECRET)).isEmpty();
    }
  }
}
