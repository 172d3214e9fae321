package dev.trimaran.base.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** A reply of the cache. The accessors return an empty value for a reply of another kind. */
public sealed interface Reply {

  default String text() {
    return this instanceof Bulk bulk ? new String(bulk.head(), UTF_8) : "";
  }

  default List<Reply> elements() {
    return List.of();
  }

  /** A string of {@code size} bytes that starts with {@code head}. A null reply is empty. */
  record Bulk(byte[] head, long size) implements Reply {}

  record Int(long value) implements Reply {}

  record Array(List<Reply> elements) implements Reply {}

  record Failure(String message) implements Reply {}
}
