package dev.trimaran.cli.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.cli.output.Output;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats key-value pairs and response headers as structured data and as text. */
final class Kvs {

  private Kvs() {}

  /** Returns the fields of a response header. */
  static Map<String, Object> header(ResponseHeader header) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("cluster_id", Long.toHexString(header.getClusterId()));
    data.put("member_id", Long.toHexString(header.getMemberId()));
    data.put("revision", header.getRevision());
    data.put("raft_term", header.getRaftTerm());
    return data;
  }

  /**
   * Returns the fields of a key-value pair. A key or value that is not valid UTF-8 is returned as
   * {@code key_base64} or {@code value_base64}.
   */
  static Map<String, Object> data(KeyValue kv) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.putAll(Output.field("key", kv.getKey().toByteArray()));
    data.putAll(Output.field("value", kv.getValue().toByteArray()));
    data.put("create_revision", kv.getCreateRevision());
    data.put("mod_revision", kv.getModRevision());
    data.put("version", kv.getVersion());
    if (kv.getLease() != 0) {
      data.put("lease", Long.toHexString(kv.getLease()));
    }
    return data;
  }

  static List<Map<String, Object>> data(List<KeyValue> kvs) {
    return kvs.stream().map(Kvs::data).toList();
  }

  /** Prints the raw bytes of the key on one line and of the value on the next. */
  static void print(PrintStream out, KeyValue kv) {
    printLine(out, kv.getKey());
    printLine(out, kv.getValue());
  }

  static void printLine(PrintStream out, ByteString line) {
    out.writeBytes(line.toByteArray());
    out.println();
  }
}
