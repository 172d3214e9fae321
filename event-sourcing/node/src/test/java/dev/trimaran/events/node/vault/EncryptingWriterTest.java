package dev.trimaran.events.node.vault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Counts the key lookups of an append with many events. */
class EncryptingWriterTest {

  private static ProposedEvent event(int number) {
    String metadata = "{\"$subject\":\"%s\"}".formatted(number % 2 == 0 ? "anna" : "bert");
    return new ProposedEvent(
        new EventId(0, number),
        "t",
        ContentType.JSON,
        new byte[3],
        metadata.getBytes(UTF_8),
        List.of());
  }

  @Test
  void looksUpEachSubjectOncePerCommand() {
    List<String> asked = new ArrayList<>();
    List<EventCommand> written = new ArrayList<>();
    var sealing =
        new EncryptingWriter(
            command -> {
              written.add(command);
              return new CompletableFuture<>();
            },
            subject -> {
              asked.add(subject);
              return new DataKey(new KeyId(1, asked.size()), AesGcm.key(AesGcm.random(32)));
            },
            MemoryAccount.forRoles().pool(Purpose.EVENT_CALLS));
    List<ProposedEvent> events =
        IntStream.range(0, 10).mapToObj(EncryptingWriterTest::event).toList();
    var first = new StreamAppend("a", ExpectedRevision.ANY, events);
    var second = new StreamAppend("b", ExpectedRevision.ANY, events);
    assertThat(sealing.write(new EventCommand.Append(0, List.of(first, second), null))).isNotDone();
    assertThat(asked).containsExactly("anna", "bert");
    assertThat(((EventCommand.Append) written.getFirst()).writes())
        .flatExtracting(StreamAppend::events)
        .hasSize(20)
        .allMatch(event -> Envelope.isSealed(event.data()));

    var imported = new ImportedEvent("a", 7, 8, event(1));
    assertThat(sealing.write(new EventCommand.Import(0, List.of(imported)))).isNotDone();
    assertThat(((EventCommand.Import) written.getLast()).events())
        .singleElement()
        .matches(item -> item.revision() == 7 && Envelope.isSealed(item.event().data()));
  }
}
