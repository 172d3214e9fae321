package dev.trimaran.raft.kv.txn;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.etcd.ResponseOp;
import dev.trimaran.raft.client.etcd.TxnResponse;
import java.util.List;

/** Assembles responses. A response that contains a {@link LazyMessage} is lazy itself. */
public final class Responses {

  private static final int HEADER_FIELD_NUMBER = 1;

  private Responses() {}

  /** Adds the header to the response of a range, a put, a deletion or a transaction. */
  public static Message withHeader(MessageLite response, ResponseHeader header) {
    return switch (response) {
      case RangeResponse range -> range.toBuilder().setHeader(header).build();
      case PutResponse put -> put.toBuilder().setHeader(header).build();
      case DeleteRangeResponse deletion -> deletion.toBuilder().setHeader(header).build();
      case TxnResponse txn -> txn.toBuilder().setHeader(header).build();
      default -> LazyMessage.with((Message) response, HEADER_FIELD_NUMBER, header);
    };
  }

  /** Returns the {@code ResponseOp} for an operation. As in etcd, a nested header is empty. */
  static Message operation(RequestOp request, MessageLite response, long revision) {
    var header = ResponseHeader.newBuilder().setRevision(request.hasRequestTxn() ? 0 : revision);
    var op = ResponseOp.newBuilder();
    return switch (withHeader(response, header.build())) {
      case RangeResponse range -> op.setResponseRange(range).build();
      case PutResponse put -> op.setResponsePut(put).build();
      case DeleteRangeResponse deletion -> op.setResponseDeleteRange(deletion).build();
      case TxnResponse txn -> op.setResponseTxn(txn).build();
      // RequestOp and ResponseOp number their fields alike.
      case Message lazy -> LazyMessage.with(op.build(), request.getRequestCase().getNumber(), lazy);
    };
  }

  static Message txn(boolean succeeded, List<Message> operations) {
    var response = TxnResponse.newBuilder().setSucceeded(succeeded);
    for (Message operation : operations) {
      if (!(operation instanceof ResponseOp generated)) {
        return LazyMessage.with(response.build(), TxnResponse.RESPONSES_FIELD_NUMBER, operations);
      }
      response.addResponses(generated);
    }
    return response.build();
  }
}
