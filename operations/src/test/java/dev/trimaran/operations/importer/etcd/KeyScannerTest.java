package dev.trimaran.operations.importer.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyScannerTest {

  private final NavigableMap<ByteString, ByteString> keys =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  private long visited;
  private long requests;

  /** Answers like etcd, which visits every key in the range. */
  private Optional<RangeResponse> page(RangeRequest request) {
    Map<ByteString, ByteString> range =
        request.getRangeEnd().equals(Store.ZERO)
            ? keys.tailMap(request.getKey())
            : keys.subMap(request.getKey(), request.getRangeEnd());
    int count = range.size();
    visited += count;
    requests++;
    var response = RangeResponse.newBuilder().setCount(count).setMore(count > request.getLimit());
    range.entrySet().stream()
        .limit(request.getLimit())
        .forEach(entry ->
            response.addKvs(
                KeyValue.newBuilder().setKey(entry.getKey()).setValue(entry.getValue())));
    return Optional.of(response.build())
        .filter(
            page -> request.getLimit() == 1 || page.getSerializedSize() <= Store.MAX_PAGE_BYTES);
  }

  private void assertScansAllKeys() {
    KeyScanner scanner = new KeyScanner(this::page, 0);
    List<ByteString> scanned =
        Stream.generate(() -> Optional.ofNullable(scanner.next()))
            .takeWhile(Optional::isPresent)
            .map(entry -> entry.orElseThrow().getKey())
            .toList();
    assertThat(scanned).isEqualTo(List.copyOf(keys.keySet()));
  }

  @Test
  @Tag("seeded")
  void findsBinaryKeysAtTheEdgesOfPrefixes() {
    Seeds.forEach(1, seed -> scanRandomKeys(new Random(seed)));
  }

  private void scanRandomKeys(Random random) {
    keys.clear();
    byte[] alphabet = {0, 1, 127, -128, -1};
    while (keys.size() < 20_000) {
      byte[] key = new byte[1 + random.nextInt(9)];
      for (int i = 0; i < key.length; i++) {
        key[i] = alphabet[random.nextInt(alphabet.length)];
      }
      keys.put(ByteString.copyFrom(key), ByteString.EMPTY);
    }
    assertScansAllKeys();
  }

  @Test
  @Tag("slow")
  void doesNotMakeTheServerVisitTheRemainingKeysForEachPage() {
    for (int i = 100_000; i < 250_000; i++) {
      keys.put(ByteString.copyFromUtf8("/registry/pods/" + i), ByteString.EMPTY);
    }
    assertScansAllKeys();
    // Ranges without an end would visit each key about 40 times.
    assertThat(visited).isLessThan(12L * keys.size());
    assertThat(requests).isLessThan(3L * keys.size() / KeyScanner.MAX_PAGE_KEYS);
  }

  @Test
  void readsValuesThatAreLargerThanAPage() {
    ByteString large = ByteString.copyFrom(new byte[Store.MAX_PAGE_BYTES + 1]);
    for (int i = 100; i < 900; i++) {
      keys.put(ByteString.copyFromUtf8("key" + i), i % 100 > 95 ? large : ByteString.EMPTY);
    }
    assertScansAllKeys();
  }
}
