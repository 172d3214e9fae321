package dev.trimaran.operations.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoReportTest {

  /** A store that rejects write 1, and acknowledges write 2 without storing it. */
  private static final class ForgetfulStore implements RecordedLoad.Target {
    private final BitSet stored = new BitSet();

    @Override
    public void write(int number) {
      if (number == 1) {
        throw new IllegalStateException("no leader");
      }
      stored.set(number, number != 2);
    }

    @Override
    public BitSet read(int from, int end) {
      return stored;
    }
  }

  @Test
  void reportsLostWritesOnlyAfterACheck(@TempDir Path directory) throws IOException {
    var load = new RecordedLoad(new ForgetfulStore(), Duration.ZERO);
    var report = new DemoReport(directory, Map.of("kv", load));
    IntStream.range(0, 4).forEach(load::write);
    report.write();
    assertThat(read(directory)).contains("\"kv\":{\"acknowledged\":3,\"failed\":1}");

    load.lost();
    load.write(4);
    report.write();
    assertThat(read(directory)).contains("\"acknowledged\":4,\"checked\":3,", "\"lost\":1}");
  }

  @Test
  void anIncrementalCheckStillCountsEarlierLostWrites() {
    var store = new ForgetfulStore();
    var load = new RecordedLoad(store, Duration.ZERO);
    IntStream.range(0, 4).forEach(load::write);
    long fullCheckMs = load.check(true).atMs();
    load.write(4);
    store.stored.clear();
    assertThat(load.check(false)).isEqualTo(new RecordedLoad.Check(4, 2, fullCheckMs));
    assertThat(load.lost()).isEqualTo(4);
  }

  @Test
  void ordersAreReadBackFromTheMiddleAndAcrossAMissingStream() {
    var orders = new DemoOrders(new MemoryEventLog());
    IntStream.of(0, 3, 4, 5, 9).forEach(orders::write);
    assertThat(orders.read(4, 10).stream()).containsExactly(3, 4, 5, 9);
  }

  private static String read(Path directory) throws IOException {
    return Files.readString(directory.resolve(DemoReport.FILE)).replaceAll("\\s", "");
  }
}
