package dev.trimaran.events.core.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.table.ChangedRows;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class StreamRowTest {

  private RowKeys keys = new RowKeys(new SipHash(1, 2), 10);
  private final ChangedRows rows = new ChangedRows();
  private long position;

  private StreamRow row(String name) {
    return StreamRow.read(name, keys, rows);
  }

  private StreamState state(String name) {
    return row(name).state();
  }

  private void change(String name, Consumer<StreamRow> change) {
    StreamRow row = row(name);
    change.accept(row);
    row.store(rows);
  }

  private void append(String name, long last) {
    while (state(name).revision() < last) {
      change(name, row -> row.append(row.state().revision() + 1, position++, keys, rows));
    }
  }

  private void describe(String name, String json) {
    change(name, row -> row.describe(json.getBytes(UTF_8)));
  }

  @Test
  void revisionsContinueAfterASoftDelete() {
    append("a", 4);
    describe("a", "{\"$tb\":9223372036854775807}");
    assertThat(state("a")).isEqualTo(new StreamState(StreamState.Kind.SOFT_DELETED, 4));
    append("a", 5);
    assertThat(state("a")).isEqualTo(new StreamState(StreamState.Kind.LIVE, 5));
    assertThat(row("a").visibleLimits()).isEqualTo(new StreamMetadata(0, 0, 5));
  }

  @Test
  void deletingAnEmptyStreamDoesNotHideLaterEvents() {
    describe("a", "{\"$maxCount\":2,\"$tb\":9223372036854775807}");
    assertThat(state("a")).isEqualTo(StreamState.ABSENT);
    append("a", 1);
    assertThat(row("a").visibleLimits()).isEqualTo(new StreamMetadata(2, 0, 0));
  }

  @Test
  void metadataMayComeBeforeTheFirstEvent() {
    describe("a", "{\"$maxCount\":2}");
    assertThat(state("a")).isEqualTo(StreamState.ABSENT);
    append("a", 0);
    assertThat(row("a").visibleLimits()).isEqualTo(new StreamMetadata(2, 0, 0));
  }

  @Test
  void aTombstoneIsPermanent() {
    append("a", 4);
    change("a", StreamRow::tombstone);
    describe("a", "{\"$maxCount\":2}");
    assertThat(state("a").kind()).isEqualTo(StreamState.Kind.TOMBSTONED);
  }

  @Test
  void distinguishesNamesWhoseHashesPartlyCollide() {
    keys = new RowKeys(name -> new StreamKey(7, (long) name.hashCode() << 8), 10);
    for (int i = 0; i < 50; i++) {
      append("s" + i, i);
    }
    for (int i = 0; i < 50; i++) {
      assertThat(state("s" + i).revision()).isEqualTo(i);
    }
  }

  @Test
  void findsTheSpanOfEachRevision() {
    append("a", 1);
    position = 58;
    append("a", 5);
    assertThat(row("a").spanEnd(0, keys, rows)).isEqualTo(new StreamRow.SpanEnd(1, 1));
    assertThat(row("a").spanEnd(3, keys, rows)).isEqualTo(new StreamRow.SpanEnd(3, 59));
    assertThat(row("a").spanEnd(4, keys, rows)).isEqualTo(new StreamRow.SpanEnd(5, 61));
  }
}
