package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.core.index.SealedSegment;
import dev.trimaran.events.node.LiveFiles;
import dev.trimaran.testsupport.Await;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged index causes an error that lets clients retry later or on another node. */
final class DamagedIndexTest {

  /** More segments than the node keeps open. */
  private static final int SEGMENTS = 8;

  @TempDir private Path directory;

  @Test
  void aReadOfAMissingIndexFileReturnsUnavailable() throws IOException {
    try (GroupClients clients = new GroupClients(directory)) {
      clients.append("s", SEGMENTS * 256 + 1);
      var segments = clients.node.node().index();
      Await.until(
          "the full segments are sealed",
          () -> segments.view().segments().get(SEGMENTS - 1) instanceof SealedSegment);
      Files.delete(
          LiveFiles.below(directory).keySet().stream()
              .filter(file -> file.toString().endsWith(".idx"))
              .findFirst()
              .orElseThrow());
      assertThat(read(clients).failureCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  private static Answers<ReadResp> read(GroupClients clients) {
    Empty empty = Empty.getDefaultInstance();
    Answers<ReadResp> answers = new Answers<>();
    StreamsGrpc.newStub(clients.node.channel)
        .read(
            ReadReq.newBuilder()
                .setOptions(
                    ReadReq.Options.newBuilder()
                        .setAll(ReadReq.Options.AllOptions.newBuilder().setStart(empty))
                        .setNoFilter(empty)
                        .setCount(1)
                        .setUuidOption(
                            ReadReq.Options.UUIDOption.newBuilder().setStructured(empty)))
                .build(),
            answers);
    return answers;
  }
}
