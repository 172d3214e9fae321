package dev.trimaran.cli.kv;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeRequest.SortOrder;
import dev.trimaran.raft.client.etcd.RangeRequest.SortTarget;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The arguments of {@code kv get}, which are also used for a read inside a transaction. */
@Command(name = "get")
final class GetOptions {

  /** The field by which results are sorted. */
  enum SortBy {
    create(SortTarget.CREATE),
    key(SortTarget.KEY),
    modify(SortTarget.MOD),
    value(SortTarget.VALUE),
    version(SortTarget.VERSION);

    private final SortTarget target;

    SortBy(SortTarget target) {
      this.target = target;
    }
  }

  /** The sort order. */
  enum Order {
    ascend,
    descend
  }

  @Mixin KeyRange range = new KeyRange();

  @Option(
      names = "--limit",
      converter = Converters.Count.class,
      paramLabel = "N",
      description = "Maximum number of keys to return, or 0 for no limit (default: 0).")
  long limit;

  @Option(
      names = "--rev",
      converter = Converters.Count.class,
      paramLabel = "REV",
      description = "Read the keys as they were at this revision (default: the current revision).")
  long revision;

  @Option(
      names = "--sort-by",
      paramLabel = "WHAT",
      description = "Field to sort by: create, key, modify, value or version (default: key).")
  @Nullable SortBy sortBy;

  @Option(
      names = "--order",
      paramLabel = "ORDER",
      description = "Sort order: ascend or descend (default: ascend).")
  @Nullable Order order;

  @Option(names = "--keys-only", description = "Print only the keys.")
  boolean keysOnly;

  @Option(names = "--count-only", description = "Print only the number of matching keys.")
  boolean countOnly;

  @Option(
      names = "--serializable",
      description =
          "Read from one node's local state, which may be stale, instead of performing a"
              + " linearizable read.")
  boolean serializable;

  RangeRequest request() {
    var request =
        RangeRequest.newBuilder()
            .setKey(range.start())
            .setRangeEnd(range.end())
            .setLimit(limit)
            .setRevision(revision)
            .setKeysOnly(keysOnly)
            .setCountOnly(countOnly)
            .setSerializable(serializable);
    if (sortBy != null) {
      request.setSortTarget(sortBy.target).setSortOrder(SortOrder.ASCEND);
    }
    if (order != null) {
      request.setSortOrder(order == Order.ascend ? SortOrder.ASCEND : SortOrder.DESCEND);
    }
    return request.build();
  }
}
