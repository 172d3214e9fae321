package dev.trimaran.cache.cluster.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores cluster records in the log and snapshot files, which hold requests. Each record is the
 * argument of a request that no client can send.
 */
public final class StoredRecords {

  private static final byte[] NAME = "@CLUSTER".getBytes(US_ASCII);

  private StoredRecords() {}

  public static void write(byte[] record, int offset, int length, EntryRequests.Sink sink) {
    begin(sink);
    sink.argument(record, offset, length);
  }

  /** Starts the request. Its next argument must be the record. */
  public static void begin(EntryRequests.Sink sink) {
    sink.begin(0, 2);
    sink.argument(NAME);
  }

  /** Returns the record in a stored request, or null if the request is an ordinary one. */
  public static @Nullable WireReader of(Arguments request) {
    int from = request.offset(0);
    boolean isRecord =
        request.count() == 2
            && Arrays.equals(request.array(), from, from + request.length(0), NAME, 0, NAME.length);
    return isRecord ? new WireReader(request.array(), request.offset(1), request.length(1)) : null;
  }

  /** Passes on the requests of an entry record, each with its database. Ignores other records. */
  public static void entry(WireReader record, ObjIntConsumer<Arguments> requests) {
    if (RecordKind.read(record) == RecordKind.ENTRY) {
      record.small();
      record.fixed();
      Arguments request = new Arguments();
      while (record.hasMore()) {
        requests.accept(request, record.request(request));
      }
    }
  }
}
