package dev.trimaran.cli.kv;

import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.ResponseOp;
import dev.trimaran.raft.client.etcd.TxnResponse;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;

/** Formats the responses of the key-value service as structured data and as text. */
final class KvResponses {

  private KvResponses() {}

  static Map<String, Object> read(RangeResponse response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response.getHeader()));
    data.put("kvs", Kvs.data(response.getKvsList()));
    data.put("more", response.getMore());
    data.put("count", response.getCount());
    return data;
  }

  static void printRead(PrintStream out, RangeResponse response) {
    response.getKvsList().forEach(kv -> Kvs.print(out, kv));
  }

  static Map<String, Object> put(PutResponse response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response.getHeader()));
    if (response.hasPrevKv()) {
      data.put("prev_kv", Kvs.data(response.getPrevKv()));
    }
    return data;
  }

  static void printPut(PrintStream out, PutResponse response) {
    out.println("OK");
    if (response.hasPrevKv()) {
      Kvs.print(out, response.getPrevKv());
    }
  }

  static Map<String, Object> deleted(DeleteRangeResponse response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response.getHeader()));
    data.put("deleted", response.getDeleted());
    if (!response.getPrevKvsList().isEmpty()) {
      data.put("prev_kvs", Kvs.data(response.getPrevKvsList()));
    }
    return data;
  }

  static void printDeleted(PrintStream out, DeleteRangeResponse response) {
    out.println(response.getDeleted());
    response.getPrevKvsList().forEach(kv -> Kvs.print(out, kv));
  }

  static Map<String, Object> txn(TxnResponse response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response.getHeader()));
    data.put("succeeded", response.getSucceeded());
    data.put(
        "responses", response.getResponsesList().stream().map(KvResponses::operation).toList());
    return data;
  }

  private static Map<String, Object> operation(ResponseOp response) {
    if (response.hasResponseRange()) {
      return Map.of("range", read(response.getResponseRange()));
    } else if (response.hasResponsePut()) {
      return Map.of("put", put(response.getResponsePut()));
    } else {
      return Map.of("delete", deleted(response.getResponseDeleteRange()));
    }
  }

  static void printTxn(PrintStream out, TxnResponse response) {
    out.println(response.getSucceeded() ? "SUCCESS" : "FAILURE");
    for (ResponseOp operation : response.getResponsesList()) {
      out.println();
      if (operation.hasResponseRange()) {
        printRead(out, operation.getResponseRange());
      } else if (operation.hasResponsePut()) {
        printPut(out, operation.getResponsePut());
      } else {
        printDeleted(out, operation.getResponseDeleteRange());
      }
    }
  }
}
