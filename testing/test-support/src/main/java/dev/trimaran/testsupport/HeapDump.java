package dev.trimaran.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/** The objects and strong references in a 64-bit JVM's heap dump, which has the HPROF format. */
final class HeapDump {
  // The tags of records.
  private static final int TEXT = 0x01;
  private static final int CLASS_NAME = 0x02;
  private static final int HEAP_SEGMENT = 0x1c;

  // The tags within a heap segment. All others are roots.
  private static final int CLASS = 0x20;
  private static final int INSTANCE = 0x21;
  private static final int OBJECT_ARRAY = 0x22;
  private static final int PRIMITIVE_ARRAY = 0x23;

  private static final int HEADER_BYTES = 31;
  private static final int ID_BYTES = 8;
  private static final int REFERENCE = 2;

  /** The size of a value, by the code of its type. */
  private static final int[] SIZES = {0, 0, ID_BYTES, 0, 1, 2, 4, 8, 1, 2, 4, 8};

  private static final List<String> ARRAYS =
      List.of("", "", "", "", "[Z", "[C", "[F", "[D", "[B", "[S", "[I", "[J");

  /** An object that a static field of the class {@code holder} or the JVM itself refers to. */
  record Root(long id, String holder) {}

  /**
   * An object, whose values are at a position of the file.
   *
   * @param type the ID of the class, or the type code of a primitive array
   */
  record Item(int tag, long type, int position, int bytes) {}

  private record Layout(long parent, int bytes, List<Integer> references) {}

  private final ByteBuffer in;
  private final Map<Long, String> texts = new HashMap<>();
  private final Map<Long, String> names = new HashMap<>();
  private final Map<Long, Layout> layouts = new HashMap<>();

  final Map<Long, Item> items = new HashMap<>();
  final List<Root> roots = new ArrayList<>();

  HeapDump(Path file) throws IOException {
    in = ByteBuffer.wrap(Files.readAllBytes(file)).position(HEADER_BYTES);
    while (in.hasRemaining()) {
      int tag = in.get();
      int length = skip(Integer.BYTES).getInt();
      int end = in.position() + length;
      if (tag == TEXT) {
        texts.put(in.getLong(), new String(in.array(), in.position(), length - ID_BYTES, UTF_8));
      } else if (tag == CLASS_NAME) {
        long id = skip(Integer.BYTES).getLong();
        // The name of a lambda's class ends with an address.
        String name = text(skip(Integer.BYTES).getLong()).replaceFirst("\\+0x.*", "");
        names.put(id, name.replace('/', '.'));
      }
      while (tag == HEAP_SEGMENT && in.position() < end) {
        readItem();
      }
      in.position(end);
    }
  }

  String typeOf(Item item) {
    return item.tag() == PRIMITIVE_ARRAY ? ARRAYS.get((int) item.type()) : name(item.type());
  }

  void forEachReference(Item item, LongConsumer action) {
    if (item.tag() == OBJECT_ARRAY) {
      for (int offset = 0; offset < item.bytes(); offset += ID_BYTES) {
        action.accept(in.getLong(item.position() + offset));
      }
    } else if (item.tag() == INSTANCE) {
      int start = item.position();
      for (Layout at = layouts.get(item.type()); at != null; at = layouts.get(at.parent())) {
        for (int offset : at.references()) {
          action.accept(in.getLong(start + offset));
        }
        start += at.bytes();
      }
    }
  }

  private void readItem() {
    int tag = in.get();
    long id = in.getLong();
    switch (tag) {
      case CLASS -> readClass(id);
      case INSTANCE -> add(id, tag, skip(Integer.BYTES).getLong(), in.getInt());
      case OBJECT_ARRAY -> {
        int length = skip(Integer.BYTES).getInt();
        add(id, tag, in.getLong(), length * ID_BYTES);
      }
      case PRIMITIVE_ARRAY -> {
        int length = skip(Integer.BYTES).getInt();
        int type = in.get();
        add(id, tag, type, length * SIZES[type]);
      }
      default -> {
        roots.add(new Root(id, "a thread or the JVM"));
        skip(
            switch (tag) {
              case 1, 2, 3, 8 -> 8;
              case 4, 6 -> 4;
              default -> 0;
            });
      }
    }
  }

  private void add(long id, int tag, long type, int bytes) {
    items.put(id, new Item(tag, type, in.position(), bytes));
    skip(bytes);
  }

  private void readClass(long id) {
    long parent = skip(Integer.BYTES).getLong();
    // The loader and four other IDs, the size, and a constant pool that is always empty.
    skip(5 * ID_BYTES + Integer.BYTES + Short.BYTES);
    for (int statics = in.getChar(); statics > 0; statics--) {
      int type = skip(ID_BYTES).get();
      if (type == REFERENCE) {
        roots.add(new Root(in.getLong(), name(id)));
      } else {
        skip(SIZES[type]);
      }
    }
    boolean isWeak = name(id).equals("java.lang.ref.Reference");
    List<Integer> references = new ArrayList<>();
    int bytes = 0;
    for (int fields = in.getChar(); fields > 0; fields--) {
      int type = skip(ID_BYTES).get();
      if (type == REFERENCE && !isWeak) {
        references.add(bytes);
      }
      bytes += SIZES[type];
    }
    layouts.put(id, new Layout(parent, bytes, references));
  }

  private ByteBuffer skip(int bytes) {
    return in.position(in.position() + bytes);
  }

  private String text(long id) {
    return Objects.requireNonNull(texts.get(id));
  }

  private String name(long id) {
    return Objects.requireNonNull(names.get(id));
  }
}
