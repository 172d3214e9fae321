package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.model.EventWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests appends that are retried after their IDs have left the deduplication window. */
final class IdempotentAppendTest {

  private static final Class<CommandResult.Refused> REFUSED = CommandResult.Refused.class;

  private ApiFixture fixture;
  private EventWriter writer;
  private long others = 1_000;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture = new ApiFixture(directory);
    writer = fixture.services().writer();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private static StreamAppend write(String stream, ExpectedRevision expected, long... ids) {
    List<ProposedEvent> events =
        Arrays.stream(ids)
            .mapToObj(id ->
                new ProposedEvent(
                    new EventId(5, id),
                    "type",
                    ContentType.BINARY,
                    new byte[1],
                    new byte[0],
                    List.of()))
            .toList();
    return new StreamAppend(stream, expected, events);
  }

  private CommandResult append(StreamAppend... writes) {
    return writer.write(new EventCommand.Append(1, List.of(writes), null)).join();
  }

  private void forgetIds() {
    int left = ApiFixture.LIMITS.deduplicationEvents();
    while (left > 0) {
      long[] ids = new long[Math.min(left, ApiFixture.LIMITS.appendEvents())];
      Arrays.setAll(ids, _ -> others++);
      assertThat(append(write("other", ExpectedRevision.ANY, ids)))
          .isInstanceOf(CommandResult.Written.class);
      left -= ids.length;
    }
  }

  private static CommandResult again(CommandResult first) {
    var written = (CommandResult.Written) first;
    return new CommandResult.Written(written.written(), written.position(), true);
  }

  @Test
  void recognizesARetryByItsRevisionOutsideTheDeduplicationWindow() {
    List<StreamAppend> writes = new ArrayList<>();
    writes.add(write("a", ExpectedRevision.NO_STREAM, 1, 2));
    writes.add(write("a", ExpectedRevision.exactly(1), 3));
    List<CommandResult> first = new ArrayList<>();
    writes.forEach(write -> first.add(append(write)));
    StreamAppend b = write("b", ExpectedRevision.NO_STREAM, 4);
    StreamAppend c = write("c", ExpectedRevision.NO_STREAM, 5, 6);
    CommandResult both = append(b, c);
    forgetIds();
    for (int i = 0; i < writes.size(); i++) {
      assertThat(append(writes.get(i))).isEqualTo(again(first.get(i)));
    }
    assertThat(append(b, c)).isEqualTo(again(both));
  }

  @Test
  @Tag("slow")
  void rejectsARetryWithDifferentEvents() throws IOException {
    append(write("a", ExpectedRevision.NO_STREAM, 1, 2));
    append(write("b", ExpectedRevision.NO_STREAM, 3));
    forgetIds();
    assertThat(append(write("a", ExpectedRevision.NO_STREAM, 1, 7))).isInstanceOf(REFUSED);
    assertThat(append(write("a", ExpectedRevision.NO_STREAM, 2))).isInstanceOf(REFUSED);
    assertThat(append(write("a", ExpectedRevision.NO_STREAM, 1, 2, 8))).isInstanceOf(REFUSED);
    assertThat(append(write("a", ExpectedRevision.exactly(0), 1))).isInstanceOf(REFUSED);
    assertThat(
            append(
                write("a", ExpectedRevision.NO_STREAM, 1, 2),
                write("b", ExpectedRevision.NO_STREAM, 9)))
        .isInstanceOf(REFUSED);
    assertThat(fixture.node().reader().state("a").revision()).isEqualTo(1);
  }
}
