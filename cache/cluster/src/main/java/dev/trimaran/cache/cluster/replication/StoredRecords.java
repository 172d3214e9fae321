package dev.trimaran.cache.cluster.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Records of a cluster in files that hold requests: each is the argument of a request that no
 * client can send.
 */
public final class StoredRecords {

  private static final byte[] NAME = "@CLUSTER".getBytes(US_ASCII);

  private StoredRecords() {}

  public static void write(byte[] record, int offset, int length, EntryRequests.Sink sink) {
    sink.begin(0, 2);
    sink.argument(NAME);
    sink.argument(record, offset, length);
  }

  /** The record in a stored request; null for an ordinary request. */
  public static @Nullable WireReader of(Arguments request) {
    int from = request.offset(0);
    boolean is =
        request.count() == 2
            && Arrays.equals(request.array(), from, from + request.length(0), NAME, 0, NAME.length);
    return is ? new WireReader(request.array(), request.offset(1), request.length(1)) : null;
  }

  /** Passes on the requests that make the entry of a snapshot's record, with their databases. */
  public static void entry(WireReader record, ObjIntConsumer<Arguments> requests) {
    if (record.small() == StreamMessages.ENTRY) {
      record.small();
      record.fixed();
      Arguments request = new Arguments();
      while (record.hasMore()) {
        requests.accept(request, record.request(request));
      }
    }
  }
}
