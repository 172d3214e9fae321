package dev.trimaran.raft.typed.encoding;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * The approximate size of an encoded value, for decisions on which all nodes must agree.
 *
 * <p>The bytes themselves can differ between nodes: a newer version of the application adds
 * ignorable components, and a node that has loaded a snapshot can share a list that is immutable on
 * the others. This size omits the former, and counts a shared object once for each reference.
 */
public final class ComparableSize {

  private ComparableSize() {}

  /** Returns the length of any bytes that are not a value in the current version. */
  public static long of(byte[] encoded) {
    if (encoded[0] != ValueCodec.VERSION) {
      return encoded.length;
    }
    try (JsonParser in =
        ValueCodec.JSON.createParser(ObjectReadContext.empty(), encoded, 1, encoded.length - 1)) {
      in.nextToken();
      return size(in, new ArrayList<>());
    }
  }

  private static long size(JsonParser in, List<Long> shared) {
    if (in.currentToken().isScalarValue()) {
      return in.getStringLength() + 1L;
    }
    long size = 2;
    while (!in.nextToken().isStructEnd()) {
      String name = in.currentToken() == JsonToken.PROPERTY_NAME ? in.currentName() : "";
      if (name.equals(Output.NUMBER)) {
        return sharedSize(in, shared);
      } else if (!name.isEmpty()) {
        in.nextToken();
      }
      long content = size(in, shared);
      size += name.startsWith(ObjectShape.IGNORABLE) ? 0 : name.length() + content;
    }
    return size;
  }

  private static long sharedSize(JsonParser in, List<Long> shared) {
    int index = in.nextIntValue(0) - 1;
    if (in.nextToken() == JsonToken.PROPERTY_NAME) {
      shared.add(0L);
      in.nextToken();
      shared.set(index, size(in, shared));
      in.nextToken();
    }
    return shared.get(index);
  }
}
