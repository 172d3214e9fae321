package dev.trimaran.raft.kv.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.raft.client.etcd.PutRequest;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A put, parsed from its log entry.
 *
 * <p>A node keeps its log in memory until the next snapshot, and that log can grow as large as the
 * store. The store therefore refers to the value inside the entry instead of holding a second copy.
 * The reference keeps the entire entry alive after the snapshot, so a value that is small compared
 * with the rest of its entry is copied.
 *
 * @param request the request, which refers to the entry and should not be retained
 * @param value the request's value, for the store to keep
 */
record LoggedPut(PutRequest request, ByteBuffer value) {

  /** A value is shared if it is at least this many times as large as the rest of its entry. */
  private static final int MIN_VALUE_TO_REST_RATIO = 4;

  /** Parses the request from the remaining bytes of {@code body}, which wraps a whole entry. */
  static LoggedPut parse(ByteBuffer body) throws IOException {
    byte[] entry = body.array();
    CodedInputStream in =
        UnsafeByteOperations.unsafeWrap(entry, body.position(), body.remaining()).newCodedInput();
    in.enableAliasing(true);
    PutRequest request = PutRequest.parseFrom(in);
    return new LoggedPut(request, valueToKeep(request, entry, body.position()));
  }

  private static ByteBuffer valueToKeep(PutRequest request, byte[] entry, int requestStart) {
    ByteString value = request.getValue();
    int length = value.size();
    if (entry.length - length <= length / MIN_VALUE_TO_REST_RATIO) {
      // Encoders write the key first and the value second, but protobuf does not guarantee it.
      int end =
          requestStart
              + CodedOutputStream.computeBytesSize(PutRequest.KEY_FIELD_NUMBER, request.getKey())
              + CodedOutputStream.computeBytesSize(PutRequest.VALUE_FIELD_NUMBER, value);
      // ByteString.equals would compare one byte at a time.
      if (end <= entry.length
          && value.asReadOnlyByteBuffer().equals(ByteBuffer.wrap(entry, end - length, length))) {
        return ByteBuffer.wrap(entry, end - length, length);
      }
    }
    return ByteBuffer.wrap(value.toByteArray());
  }
}
