package dev.trimaran.raft.kv.bolt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.kv.bolt.BoltWriter.Item;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoltFileTest {

  private static final int PAGE = BoltWriter.PAGE_BYTES;

  @TempDir Path directory;

  private static List<Item> items(int count, int keyBytes, int valueBytes) {
    Random random = new Random(count);
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] value = new byte[random.nextInt(valueBytes + 1)];
      random.nextBytes(value);
      items.add(Item.of(ByteBuffer.allocate(keyBytes).putInt(i).array(), value));
    }
    return items;
  }

  private static ByteBuffer encode(Map<String, List<Item>> buckets) throws IOException {
    BoltWriter writer = new BoltWriter(buckets);
    var out = new ByteArrayOutputStream();
    writer.writeTo(out);
    assertThat(out.size()).isEqualTo(writer.sizeBytes());
    return ByteBuffer.wrap(out.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
  }

  private List<List<ByteBuffer>> read(byte[] file, String bucket) throws IOException {
    try (FileChannel channel = FileChannel.open(Files.write(directory.resolve("db"), file))) {
      List<List<ByteBuffer>> found = new ArrayList<>();
      new BoltReader(channel).forEach(bucket, (key, value) -> found.add(pair(key, value)));
      return found;
    }
  }

  private static List<ByteBuffer> pair(byte[] key, byte[] value) {
    return List.of(ByteBuffer.wrap(key), ByteBuffer.wrap(value));
  }

  private void assertRejected(byte[] file, String message) {
    assertThatThrownBy(() -> read(file, "b"))
        .isInstanceOf(MalformedFileException.class)
        .hasMessageContaining(message);
  }

  @Test
  void inlineBucketsDeepTreesAndOverflowPagesAreReadBack() throws IOException {
    Map<String, List<Item>> buckets =
        Map.of(
            "empty", List.of(),
            "inline", items(3, 4, 20),
            "wide", items(2000, 17, 100),
            "deep", items(37, 3000, 10),
            "overflow", items(9, 8, 5 * PAGE));
    byte[] file = encode(buckets).array();

    for (var bucket : buckets.entrySet()) {
      assertThat(read(file, bucket.getKey()))
          .isEqualTo(bucket.getValue().stream().map(i -> pair(i.key(), i.value())).toList());
    }
  }

  @Test
  void everyBranchHasTwoChildren() throws IOException {
    for (int count = 2; count < 12; count++) {
      ByteBuffer file = encode(Map.of("b", items(count, 2500, 0)));
      for (int at = 0; at < file.capacity(); ) {
        if (file.getShort(at + Pages.FLAGS_OFFSET) == Pages.BRANCH) {
          assertThat(file.getShort(at + Pages.COUNT_OFFSET)).isGreaterThan((short) 1);
        }
        at += PAGE * (1 + file.getInt(at + Pages.OVERFLOW_OFFSET));
      }
    }
  }

  @Test
  void theValidMetaPageOfTheLatestTransactionIsUsed() throws IOException {
    ByteBuffer file = encode(Map.of("b", items(3, 4, 20)));
    byte[] intact = file.array().clone();
    file.putLong(Pages.ROOT_OFFSET, 999).putLong(Pages.CHECKSUM_OFFSET, Pages.checksum(file));
    assertThat(read(file.array(), "b")).hasSize(3);
    file.putLong(Pages.TRANSACTION_OFFSET, 2).putLong(Pages.CHECKSUM_OFFSET, Pages.checksum(file));
    assertRejected(file.array(), "page 999");

    for (int page = 0; page < 2; page++) {
      byte[] torn = intact.clone();
      torn[page * PAGE + Pages.PAGE_SIZE_OFFSET + 1] ^= 1;
      assertThat(read(torn, "b")).hasSize(3);
    }
    intact[Pages.ROOT_OFFSET] ^= 1;
    intact[PAGE + Pages.ROOT_OFFSET] ^= 1;
    assertRejected(intact, "both of its meta pages are corrupt");
  }

  @Test
  void truncatedAndForeignFilesAreRejected() throws IOException {
    byte[] file = encode(Map.of("b", items(100, 8, 100))).array();

    assertRejected(Arrays.copyOf(file, file.length - 1), "truncated");
    assertRejected(Arrays.copyOf(file, 100), "truncated");
    assertRejected(new byte[0], "only 0 bytes");
    assertRejected(new byte[3 * PAGE], "not a bbolt database");
  }

  @Test
  void aCycleOfPagesIsRejected() throws IOException {
    ByteBuffer file = encode(Map.of("b", items(100, 8, 100)));
    int branch = file.capacity() / PAGE - 2;
    file.putLong(branch * PAGE + Pages.HEADER_BYTES + 8, branch);

    assertRejected(file.array(), "part of the tree twice");
  }

  @Test
  void aCorruptByteCausesOnlyMalformedFileException() throws IOException {
    byte[] file = encode(Map.of("b", items(5, 8, 2 * PAGE), "c", items(2, 4, 8))).array();
    Path path = Files.write(directory.resolve("db"), file);
    int rejected = 0;
    try (var channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      for (int at = 0; at < file.length; at += at % PAGE == 127 ? PAGE - 127 : 1) {
        channel.write(ByteBuffer.wrap(new byte[] {(byte) ~file[at]}), at);
        try {
          BoltReader reader = new BoltReader(channel);
          reader.forEach("b", (key, value) -> {});
          reader.forEach("c", (key, value) -> {});
        } catch (MalformedFileException e) {
          rejected++;
        }
        channel.write(ByteBuffer.wrap(file, at, 1), at);
      }
    }
    assertThat(rejected).isGreaterThan(100);
  }
}
