package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The entries of a range at one revision, read in pages. The constructor reads the first page. */
final class Listing implements Iterator<KeyValue> {
  private static final int FIRST_PAGE_ENTRIES = 32;
  private static final int MAX_PAGE_ENTRIES = 1000;

  /**
   * The protocol limits only the number of entries, so that is estimated from the previous page.
   */
  private static final long TARGET_PAGE_BYTES = 4 << 20;

  private final Store store;
  private final RangeRequest.Builder request;
  private RangeResponse page;
  private int index;

  Listing(Store store, RangeRequest.Builder request) {
    this.store = store;
    this.request = request;
    page = store.range(request.setLimit(FIRST_PAGE_ENTRIES).build());
    if (request.getRevision() == 0) {
      request.setRevision(page.getHeader().getRevision());
    }
  }

  long revision() {
    return request.getRevision();
  }

  @Override
  public boolean hasNext() {
    return index < page.getKvsCount() || page.getMore();
  }

  @Override
  public KeyValue next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    if (index == page.getKvsCount()) {
      page = nextPage();
      index = 0;
    }
    return page.getKvs(index++);
  }

  private RangeResponse nextPage() {
    request
        .setKey(page.getKvsList().getLast().getKey().concat(ByteString.copyFrom(new byte[1])))
        .setLimit(
            Math.clamp(
                TARGET_PAGE_BYTES * page.getKvsCount() / page.getSerializedSize(),
                1,
                MAX_PAGE_ENTRIES));
    try {
      return store.range(request.build());
    } catch (TrimaranException e) {
      if (Store.is(e, EtcdError.COMPACTED)) {
        throw TrimaranException.wrongState(
                "COMPACTED",
                "cannot continue the iteration: the store has compacted revision " + revision(),
                "start again, and copy the entries before you process them")
            .causedBy(e);
      }
      throw e;
    }
  }
}
