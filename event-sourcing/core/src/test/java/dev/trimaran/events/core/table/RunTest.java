package dev.trimaran.events.core.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.testsupport.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares runs with the sorted map from which they were written. */
final class RunTest {

  private static RowKey key(SplittableRandom random) {
    return new RowKey(
        random.nextInt(-20, 20), random.nextInt(-2, 2), random.nextLong(1L << random.nextInt(40)));
  }

  private static ChangedRows rows(SplittableRandom random, int count) {
    var rows = new ChangedRows();
    for (int i = 0; i < count; i++) {
      byte[] value = new byte[random.nextInt(500) == 0 ? 70_000 : random.nextInt(9)];
      random.nextBytes(value);
      rows.put(new Row(key(random), value));
    }
    return rows;
  }

  private record Written(Run run, ByteBuffer file) {
    static Written of(RowCursor<DecodeException> rows, long id, int blockBytes)
        throws DecodeException {
      var writer = new RunWriter(id, blockBytes);
      for (Row row = rows.next(); row != null; row = rows.next()) {
        writer.add(row);
      }
      return new Written(writer.finish(), writer.takeOutput());
    }

    RunReader<DecodeException> reader() {
      return new RunReader<>(
          run, (offset, bytes) -> RunReader.verify(file.slice((int) offset, bytes), run, offset));
    }
  }

  private static String text(@Nullable Row row) {
    return row == null ? "none" : row.key() + "=" + Arrays.hashCode(row.value());
  }

  private static List<String> all(RowCursor<DecodeException> rows) throws DecodeException {
    List<String> all = new ArrayList<>();
    for (Row row = rows.next(); row != null; row = rows.next()) {
      all.add(text(row));
    }
    return all;
  }

  static LongStream seeds() {
    return Seeds.range(12);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void aMergedRunHasTheNewestRowOfEachKey(long seed) throws DecodeException {
    var random = new SplittableRandom(seed);
    int blockBytes = 1 << random.nextInt(13);
    ChangedRows expected = rows(random, 1 << random.nextInt(11));
    ChangedRows newer = rows(random, 1 << random.nextInt(11));
    var older = Written.of(expected.cursor(), 1, blockBytes).reader();
    var merged =
        Written.of(new MergeCursor<>(newer.cursor(), older.cursor()), 2, blockBytes).reader();
    RowCursor<RuntimeException> changes = newer.cursor();
    for (Row row = changes.next(); row != null; row = changes.next()) {
      expected.put(row);
    }
    assertThat(all(merged.cursor())).isEqualTo(all(expected.cursor()));
    for (int i = 0; i < 500; i++) {
      RowKey key = key(random);
      for (Direction direction : Direction.values()) {
        assertThat(text(merged.seek(key, direction)))
            .isEqualTo(text(expected.seek(key, direction)));
      }
    }
  }

  @Test
  void aScanDetectsDamageInEveryByte() throws DecodeException {
    Written written = Written.of(rows(new SplittableRandom(1), 12).cursor(), 1, 64);
    for (int at = 0; at < written.file.limit(); at++) {
      byte intact = written.file.get(at);
      written.file.put(at, (byte) (intact ^ 4));
      assertThatThrownBy(() -> all(written.reader().cursor())).isInstanceOf(DecodeException.class);
      written.file.put(at, intact);
    }
  }

  @Test
  void rejectsTheFileOfAnotherRun() throws DecodeException {
    ChangedRows rows = rows(new SplittableRandom(1), 12);
    var swapped =
        new Written(Written.of(rows.cursor(), 1, 64).run, Written.of(rows.cursor(), 2, 64).file);
    assertThatThrownBy(() -> swapped.reader().cursor()).hasMessageContaining("another file");
  }

  @Test
  void aMergeStaysWithinTheGivenSpace() {
    List<Run> runs =
        LongStream.of(10, 10, 20, 121).mapToObj(bytes -> new Run(0, bytes, 1, 1, 0)).toList();
    assertThat(Run.countToMerge(runs, 1000)).isEqualTo(3);
    assertThat(Run.countToMerge(runs, 39)).isEqualTo(2);
    assertThat(Run.countToMerge(runs, 19)).isZero();
  }
}
