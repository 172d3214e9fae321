package dev.trimaran.cli.kv;

import dev.trimaran.admin.connection.kv.EtcdMessage;
import dev.trimaran.cli.output.Output;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats key-value pairs and response headers as structured data and as text. */
final class Kvs {

  private Kvs() {}

  /** Returns the fields of a response header. */
  static Map<String, Object> header(EtcdMessage response) {
    EtcdMessage header = response.message("header");
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("cluster_id", Long.toHexString(header.number("cluster_id")));
    data.put("member_id", Long.toHexString(header.number("member_id")));
    data.put("revision", header.number("revision"));
    data.put("raft_term", header.number("raft_term"));
    return data;
  }

  /**
   * Returns the fields of a key-value pair. A key or value that is not valid UTF-8 is returned as
   * {@code key_base64} or {@code value_base64}.
   */
  static Map<String, Object> data(EtcdMessage kv) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.putAll(Output.field("key", kv.bytes("key")));
    data.putAll(Output.field("value", kv.bytes("value")));
    data.put("create_revision", kv.number("create_revision"));
    data.put("mod_revision", kv.number("mod_revision"));
    data.put("version", kv.number("version"));
    if (kv.number("lease") != 0) {
      data.put("lease", Long.toHexString(kv.number("lease")));
    }
    return data;
  }

  static List<Map<String, Object>> data(List<EtcdMessage> kvs) {
    return kvs.stream().map(Kvs::data).toList();
  }

  /** Prints the raw bytes of the key on one line and of the value on the next. */
  static void print(PrintStream out, EtcdMessage kv) {
    printLine(out, kv.bytes("key"));
    printLine(out, kv.bytes("value"));
  }

  static void printLine(PrintStream out, byte[] line) {
    out.writeBytes(line);
    out.println();
  }
}
