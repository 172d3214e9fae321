package dev.trimaran.admin.connection.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.admin.text.Json;
import dev.trimaran.admin.text.JsonReader;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An etcd request or response in protobuf's JSON mapping. Fields have their protocol names, bytes
 * are encoded in Base64, 64-bit numbers are strings, and a missing field has its zero value.
 */
public final class EtcdMessage {

  private final Map<String, @Nullable Object> fields;

  /** Creates an empty message. */
  public EtcdMessage() {
    this(new LinkedHashMap<>());
  }

  private EtcdMessage(Map<String, @Nullable Object> fields) {
    this.fields = fields;
  }

  static EtcdMessage read(byte[] json) throws IOException {
    return new EtcdMessage(object(JsonReader.read(json)));
  }

  byte[] write() {
    return Json.write(fields).getBytes(UTF_8);
  }

  @SuppressWarnings("unchecked")
  private static Map<String, @Nullable Object> object(@Nullable Object value) throws IOException {
    if (value instanceof Map<?, ?> map) {
      return (Map<String, @Nullable Object>) map;
    }
    throw new IOException("expected a JSON object, but got " + value);
  }

  /** Sets a bytes field. */
  public EtcdMessage with(String field, byte[] value) {
    return put(field, Base64.getEncoder().encodeToString(value));
  }

  public EtcdMessage with(String field, long value) {
    return put(field, Long.toString(value));
  }

  public EtcdMessage with(String field, boolean value) {
    return put(field, value);
  }

  /** Sets a string field, or an enum field to the constant with the given name. */
  public EtcdMessage with(String field, String name) {
    return put(field, name);
  }

  public EtcdMessage with(String field, EtcdMessage value) {
    return put(field, value.fields);
  }

  public EtcdMessage with(String field, List<EtcdMessage> values) {
    return put(field, values.stream().map(value -> value.fields).toList());
  }

  private EtcdMessage put(String field, Object value) {
    fields.put(field, value);
    return this;
  }

  public boolean has(String field) {
    return fields.get(field) != null;
  }

  boolean isMessage(String field) {
    return fields.get(field) instanceof Map<?, ?>;
  }

  public byte[] bytes(String field) {
    return Base64.getDecoder().decode(text(field));
  }

  /** Returns the value of a signed or unsigned integer field of up to 64 bits. */
  public long number(String field) {
    String text = text(field);
    if (text.isEmpty()) {
      return 0;
    }
    return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
  }

  public boolean flag(String field) {
    return Boolean.TRUE.equals(fields.get(field));
  }

  public String text(String field) {
    Object value = fields.get(field);
    return value == null ? "" : value.toString();
  }

  /** Returns the message in a field, or an empty message if the field is missing. */
  @SuppressWarnings("unchecked")
  public EtcdMessage message(String field) {
    Object value = fields.get(field);
    return value == null
        ? new EtcdMessage()
        : new EtcdMessage((Map<String, @Nullable Object>) value);
  }

  @SuppressWarnings("unchecked")
  public List<EtcdMessage> messages(String field) {
    return list(field).stream()
        .map(each -> new EtcdMessage((Map<String, @Nullable Object>) each))
        .toList();
  }

  public List<String> texts(String field) {
    return list(field).stream().map(String::valueOf).toList();
  }

  private List<?> list(String field) {
    return fields.get(field) instanceof List<?> list ? list : List.of();
  }

  @Override
  public String toString() {
    return Json.write(fields);
  }
}
