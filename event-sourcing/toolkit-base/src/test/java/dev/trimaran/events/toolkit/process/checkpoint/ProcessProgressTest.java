package dev.trimaran.events.toolkit.process.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProcessProgressTest {

  @Test
  void storesTheClassNameThatRelease080Expects() {
    var streams = new WorkerLog(new MemoryEventLog(), WorkerLog.Kind.PROCESS, "shop");
    streams.writeLease(
        UUID.randomUUID(), ExpectedRevision.ANY, ProcessProgress.at(0, List.of()), null);

    assertThat(streams.lease().events().getFirst().event().metadata())
        .asString(UTF_8)
        .contains("\"javaClass\":\"dev.trimaran.events.toolkit.process.ProcessProgress\"");
  }

  private static final List<String> TYPES = List.of("Billed", "Paid");

  private static StoredBacklog failed(String key, long position) {
    return new StoredBacklog(key, position, "failed", "");
  }

  /** Falls back from a checkpoint at position 200 to its predecessor at position 100. */
  private static ProcessProgress fallBack(
      Map<String, Long> missedBefore, List<StoredBacklog> before, List<StoredBacklog> after) {
    var first = ProcessProgress.Details.of(TYPES, missedBefore);
    var evidence =
        new ProcessProgress("", 100, 100, 100, WorkerLog.stuck(before), first)
            .evidenceForNext(after, null, null);
    var second =
        new ProcessProgress.Details(
            TYPES, Map.of(), 0, -1, Map.of(), List.of(), List.of(), evidence, null, null);
    return new ProcessProgress("", 200, 200, 200, WorkerLog.stuck(after), second).fallBack();
  }

  @Test
  void aFallbackResumesTheStuckProcessesThatHadAdvanced() {
    ProcessProgress progress =
        fallBack(
            Map.of(),
            List.of(failed("unchanged", 10), failed("advanced", 20), failed("caught up", 30)),
            List.of(failed("unchanged", 10), failed("advanced", 50), failed("new", 150)));

    assertThat(progress.position()).isEqualTo(100);
    assertThat(WorkerLog.backlogs(progress, WorkerLog.State.EMPTY))
        .containsExactlyInAnyOrder(
            failed("unchanged", 10),
            new StoredBacklog("advanced", 20, null, ""),
            new StoredBacklog("caught up", 30, null, ""));
  }

  @Test
  void aFallbackReplaysTheMissedTypesAgain() {
    ProcessProgress progress = fallBack(Map.of("Paid", 40L), List.of(), List.of());

    assertThat(Objects.requireNonNull(progress.details()).missed()).isEqualTo(Map.of("Paid", 40L));
  }
}
