package dev.trimaran.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.kv.EtcdMessage;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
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
    put(data, "key", kv.bytes("key"));
    put(data, "value", kv.bytes("value"));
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

  private static void put(Map<String, Object> data, String name, byte[] bytes) {
    try {
      data.put(name, UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException _) {
      data.put(name + "_base64", Base64.getEncoder().encodeToString(bytes));
    }
  }

  /** Prints the raw bytes of the key on one line and of the value on the next. */
  static void print(PrintStream out, EtcdMessage kv) {
    printLine(out, kv.bytes("key"));
    printLine(out, kv.bytes("value"));
  }

  static void printLine(PrintStream out, byte[] printLine) {
    out.write(printLine, 0, printLine.length);
    out.println();
  }
}
