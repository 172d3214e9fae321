package dev.trimaran.raft.node.wal;

import static dev.trimaran.raft.node.wal.LogFixture.entry;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.memory.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log handles large entries and segments without buffers of their size. */
class LargeEntriesTest {

  private static final WalConfig CONFIG = new WalConfig(2 << 20, 16 << 10, 0, 0);

  private final MemoryDisk disk = new MemoryDisk();

  @ParameterizedTest
  @ValueSource(ints = {300_000, 300_001, 300_004})
  void writesALargeEntryWithoutCopyingIt(int bytes) throws IOException {
    var log = new LogFixture(disk, CONFIG);
    Entry[] entries = {entry(1, 1, bytes), entry(2, 1, 10), entry(3, 1, bytes), entry(4, 1, 10)};

    log.batch(null, entries);

    assertThat(log.wal.bufferBytes()).isLessThan(bytes);
    List<Entry> read = LogFixture.read(disk);
    assertThat(read).hasSize(entries.length);
    for (int i = 0; i < entries.length; i++) {
      assertThat(read.get(i).data()).isEqualTo(entries[i].data());
    }
  }

  @Test
  void recoveryKeepsOnlyTheLastEntriesThatASnapshotCovers() throws IOException {
    var log = new LogFixture(disk, CONFIG);
    for (int index = 1; index <= 30; index++) {
      log.batch(null, entry(index, 1, 500_000));
    }

    List<Entry> entries = Recovery.read(disk, LogFixture.IDENTITY, 20).entries();

    assertThat(entries.getFirst().index()).isBetween(12L, 19L);
    assertThat(entries).hasSize(31 - (int) entries.getFirst().index());
  }

  @Test
  void verifiesALargeBatchInPieces() throws IOException {
    new LogFixture(disk, CONFIG).batch(null, entry(1, 1, 300_000));
    var file = disk.open(Layout.path(1), Disk.IoQueue.BULK);
    var reader = new SegmentReader(file, 4096);
    long salt = reader.firstSalt();

    SegmentReader.Batch batch = requireNonNull(reader.verify(Layout.SEGMENT_HEADER_BYTES, salt));
    assertThat(batch.end()).isGreaterThan(300_000);
    assertThat(batch.frames().capacity()).isEqualTo(4096);

    file.write(299_000, ByteBuffer.allocate(1), failure -> {});
    assertThat(reader.verify(Layout.SEGMENT_HEADER_BYTES, salt)).isNull();
  }
}
