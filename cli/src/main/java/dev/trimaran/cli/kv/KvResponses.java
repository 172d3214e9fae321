package dev.trimaran.cli.kv;

import dev.trimaran.admin.connection.kv.EtcdMessage;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;

/** Formats the responses of the key-value service as structured data and as text. */
final class KvResponses {

  private KvResponses() {}

  static Map<String, Object> read(EtcdMessage response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response));
    data.put("kvs", Kvs.data(response.messages("kvs")));
    data.put("more", response.flag("more"));
    data.put("count", response.number("count"));
    return data;
  }

  static void printRead(PrintStream out, EtcdMessage response) {
    response.messages("kvs").forEach(kv -> Kvs.print(out, kv));
  }

  static Map<String, Object> put(EtcdMessage response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response));
    if (response.has("prev_kv")) {
      data.put("prev_kv", Kvs.data(response.message("prev_kv")));
    }
    return data;
  }

  static void printPut(PrintStream out, EtcdMessage response) {
    out.println("OK");
    if (response.has("prev_kv")) {
      Kvs.print(out, response.message("prev_kv"));
    }
  }

  static Map<String, Object> deleted(EtcdMessage response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response));
    data.put("deleted", response.number("deleted"));
    if (!response.messages("prev_kvs").isEmpty()) {
      data.put("prev_kvs", Kvs.data(response.messages("prev_kvs")));
    }
    return data;
  }

  static void printDeleted(PrintStream out, EtcdMessage response) {
    out.println(response.number("deleted"));
    response.messages("prev_kvs").forEach(kv -> Kvs.print(out, kv));
  }

  static Map<String, Object> txn(EtcdMessage response) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("header", Kvs.header(response));
    data.put("succeeded", response.flag("succeeded"));
    data.put(
        "responses", response.messages("responses").stream().map(KvResponses::operation).toList());
    return data;
  }

  private static Map<String, Object> operation(EtcdMessage response) {
    if (response.has("response_range")) {
      return Map.of("range", read(response.message("response_range")));
    } else if (response.has("response_put")) {
      return Map.of("put", put(response.message("response_put")));
    } else {
      return Map.of("delete", deleted(response.message("response_delete_range")));
    }
  }

  static void printTxn(PrintStream out, EtcdMessage response) {
    out.println(response.flag("succeeded") ? "SUCCESS" : "FAILURE");
    for (EtcdMessage operation : response.messages("responses")) {
      out.println();
      if (operation.has("response_range")) {
        printRead(out, operation.message("response_range"));
      } else if (operation.has("response_put")) {
        printPut(out, operation.message("response_put"));
      } else {
        printDeleted(out, operation.message("response_delete_range"));
      }
    }
  }
}
