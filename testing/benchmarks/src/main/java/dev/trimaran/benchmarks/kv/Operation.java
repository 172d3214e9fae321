package dev.trimaran.benchmarks.kv;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;

/**
 * The rows of {@link KvOperationsCommand}. Reads come first, because etcd 3.4 reads more slowly
 * after a burst of puts.
 */
enum Operation {
  GET_16_KB("get of 16 kB", 16),
  GET_1_MB("get of 1 MB", 4),
  RANGE("range of 1,000 keys", 4),
  KEYS_ONLY("range of 1,000 keys, keys only", 4),
  PAGE("first 100 of all keys", 2),
  COUNT("count of all keys", 2),
  GET_DURING_COUNT("get while one client counts all keys", 4),
  DESCENDING("last 10 of 10,000 keys", 2),
  SORTED("newest 10 of 10,000 keys", 2),
  RENEWAL("lease renewal, 10,000 leases", 16),
  COMPARE_AND_SWAP("compare-and-swap", 16),
  TRANSACTION("transaction of 10 gets and 10 puts", 16),
  WATCHED_PUT("put delivered to 1,000 watches", 1),
  UNWATCHED_PUT("put with 10,000 watches of other keys and prefixes", 16),
  CATCH_UP("events of watches that catch up", 16),
  PUT_16_KB("put of 16 kB", 16),
  PUT_1_MB("put of 1 MB", 4);

  private final String title;
  final int clients;

  Operation(String title, int clients) {
    this.title = title;
    this.clients = clients;
  }

  Row row() {
    return Row.of(title + ", " + Row.count(clients, "client"), Metric.PER_SECOND);
  }
}
