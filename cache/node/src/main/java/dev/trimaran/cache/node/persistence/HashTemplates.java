package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.CompactEncodings;
import dev.trimaran.cache.core.store.rdb.ListpackReader;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the compact hashes of an RDB file into ordinary hashes. The file has each list of field
 * names once, as a template with an ID. A compact hash has that ID and its values.
 */
final class HashTemplates {

  private final RdbStream in;
  private final Map<Long, List<byte[]>> templates = new HashMap<>();

  HashTemplates(RdbStream in) {
    this.in = in;
  }

  void readTemplate() throws IOException {
    templates.put(in.length(), strings(in.length()));
  }

  /** Reads a value of one of the compact hash types, and returns it as a {@code DUMP} payload. */
  byte[] readHash(int type) throws IOException {
    try {
      return switch (type) {
        case RdbType.COMPACT_HASH_LISTPACK -> withPackedValues(inlineFields(), in.string());
        case RdbType.COMPACT_HASH_LISTPACK_WITH_ID -> {
          byte[] pack = in.string();
          yield withPackedValues(template(ListpackReader.of(pack).integer()), pack);
        }
        default -> {
          List<byte[]> fields =
              type == RdbType.COMPACT_HASH ? inlineFields() : template(in.length());
          yield payload(fields, strings(fields.size()));
        }
      };
    } catch (BadPayloadException _) {
      throw in.damaged("a compact hash is malformed");
    }
  }

  private List<byte[]> template(long id) throws IOException {
    List<byte[]> fields = templates.get(id);
    if (fields == null) {
      throw in.damaged("the template " + id + " of a compact hash is missing");
    }
    return fields;
  }

  private List<byte[]> inlineFields() throws IOException {
    return in.length() == RdbType.PACKED_FIELDS ? unpack(in.string()) : strings(in.length());
  }

  private static byte[] withPackedValues(List<byte[]> fields, byte[] pack) {
    return payload(fields, unpack(pack).stream().skip(1).toList());
  }

  private static byte[] payload(List<byte[]> fields, List<byte[]> values) {
    if (fields.size() != values.size()) {
      throw new BadPayloadException("number of values");
    }
    RdbOutput out = new RdbOutput().type(RdbType.HASH).length(fields.size());
    for (int i = 0; i < fields.size(); i++) {
      out.string(fields.get(i), 0, fields.get(i).length);
      out.string(values.get(i), 0, values.get(i).length);
    }
    return out.finish();
  }

  private List<byte[]> strings(long count) throws IOException {
    List<byte[]> strings = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      strings.add(in.string());
    }
    return strings;
  }

  private static List<byte[]> unpack(byte[] pack) {
    List<byte[]> elements = new ArrayList<>();
    CompactEncodings.listpack(pack, elements::add);
    return elements;
  }
}
