package dev.trimaran.raft.kv.bolt;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.Checks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Writes a bbolt file from sorted items, as a stream.
 *
 * <p>The file begins with its own length and the position of its root, so the writer makes two
 * passes. The constructor assigns the items to pages, for which it needs only their sizes. {@link
 * #writeTo} then encodes one page at a time. The writer therefore needs no temporary file, and only
 * a few dozen bytes of memory for each page.
 */
public final class BoltWriter {

  public static final int PAGE_BYTES = 4096;

  /** The maximum size of an inline bucket's page, as in bbolt. */
  private static final int MAX_INLINE_BYTES = PAGE_BYTES / 4;

  private static final long FREELIST_PAGE = Pages.META_PAGES;

  /** A key and its value. Each method must return the same result every time. */
  public interface Item {

    byte[] key();

    byte[] value();

    /** Returns the length of the value. Override this method if the value is costly to encode. */
    default int valueBytes() {
      return value().length;
    }

    static Item of(byte[] key, byte[] value) {
      return new Item() {
        @Override
        public byte[] key() {
          return key;
        }

        @Override
        public byte[] value() {
          return value;
        }
      };
    }
  }

  /** A page of the tree, together with its overflow pages. */
  private sealed interface Node {

    long page();

    int pages();

    byte[] firstKey();
  }

  private record Leaf(long page, int pages, List<Item> items, int elementFlags) implements Node {
    @Override
    public byte[] firstKey() {
      return items.getFirst().key();
    }
  }

  private record Branch(long page, int pages, List<Node> children) implements Node {
    @Override
    public byte[] firstKey() {
      return children.getFirst().firstKey();
    }
  }

  /** The elements {@code from} to {@code to - 1}, which share a node of the given size. */
  private record Span(int from, int to, int bytes) {}

  /** All nodes in the order of their pages, which have no gaps. */
  private final List<Node> nodes = new ArrayList<>();

  private final long rootPage;
  private long pageCount = FREELIST_PAGE + 1;

  /**
   * Plans the file.
   *
   * @param buckets the items of each bucket by its ASCII name, in strictly ascending order of their
   *     keys as unsigned bytes
   */
  public BoltWriter(Map<String, List<Item>> buckets) {
    List<Item> root = new ArrayList<>();
    new TreeMap<>(buckets)
        .forEach((name, items) -> root.add(Item.of(name.getBytes(US_ASCII), planBucket(items))));
    rootPage = planTree(root, Pages.BUCKET_ELEMENT);
  }

  /** Returns the length of the file, a multiple of {@link #PAGE_BYTES}. */
  public long sizeBytes() {
    return pageCount * PAGE_BYTES;
  }

  /** Plans a bucket, and returns the value that refers to it from the root bucket. */
  private byte[] planBucket(List<Item> items) {
    int bytes = Pages.HEADER_BYTES;
    for (int i = 0; i < items.size() && bytes <= MAX_INLINE_BYTES; i++) {
      bytes += elementBytes(items.get(i));
    }
    if (bytes > MAX_INLINE_BYTES) {
      return Pages.allocate(Pages.BUCKET_BYTES).putLong(planTree(items, 0)).array();
    }
    ByteBuffer page = Pages.allocate(bytes);
    encodeLeaf(page, new Leaf(0, 1, items, 0));
    return Pages.allocate(Pages.BUCKET_BYTES + bytes).put(Pages.BUCKET_BYTES, page.array()).array();
  }

  /** Plans a tree from its leaves upward, and returns the page of its root. */
  private long planTree(List<Item> items, int elementFlags) {
    List<Node> level = new ArrayList<>();
    for (Span span : split(items.size(), i -> elementBytes(items.get(i)), 1)) {
      List<Item> inLeaf = items.subList(span.from(), span.to());
      level.add(add(new Leaf(pageCount, pagesFor(span), inLeaf, elementFlags)));
    }
    while (level.size() > 1) {
      List<Node> children = level;
      level = new ArrayList<>();
      // bbolt panics when it rebalances a branch that has a single child.
      for (Span span :
          split(children.size(), i -> Pages.ELEMENT_BYTES + children.get(i).firstKey().length, 2)) {
        List<Node> inBranch = children.subList(span.from(), span.to());
        level.add(add(new Branch(pageCount, pagesFor(span), inBranch)));
      }
    }
    return level.getFirst().page();
  }

  private static int elementBytes(Item item) {
    return Pages.ELEMENT_BYTES + item.key().length + item.valueBytes();
  }

  /**
   * Distributes elements over nodes of one page each. A node overflows into further pages only if
   * it, or the next node, would otherwise have fewer than {@code minElements}.
   */
  private static List<Span> split(int count, IntUnaryOperator bytesOf, int minElements) {
    List<Span> spans = new ArrayList<>();
    int from = 0;
    int bytes = Pages.HEADER_BYTES;
    for (int i = 0; i < count; i++) {
      int added = bytesOf.applyAsInt(i);
      if (bytes + added > PAGE_BYTES && i - from >= minElements && count - i >= minElements) {
        spans.add(new Span(from, i, bytes));
        from = i;
        bytes = Pages.HEADER_BYTES;
      }
      bytes += added;
    }
    spans.add(new Span(from, count, bytes));
    return spans;
  }

  private static int pagesFor(Span span) {
    return Math.ceilDiv(span.bytes(), PAGE_BYTES);
  }

  private Node add(Node node) {
    nodes.add(node);
    pageCount += node.pages();
    return node;
  }

  /** Writes exactly {@link #sizeBytes} bytes. */
  public void writeTo(OutputStream out) throws IOException {
    for (int page = 0; page < Pages.META_PAGES; page++) {
      out.write(meta(page));
    }
    ByteBuffer freelist = Pages.allocate(PAGE_BYTES);
    putHeader(freelist, FREELIST_PAGE, Pages.FREELIST, 0, 1);
    out.write(freelist.array());
    for (Node node : nodes) {
      ByteBuffer page = Pages.allocate(node.pages() * PAGE_BYTES);
      switch (node) {
        case Leaf leaf -> encodeLeaf(page, leaf);
        case Branch branch -> encodeBranch(page, branch);
      }
      out.write(page.array());
    }
  }

  private byte[] meta(int page) {
    ByteBuffer meta = Pages.allocate(PAGE_BYTES);
    putHeader(meta, page, Pages.META, 0, 1);
    meta.putInt(Pages.MAGIC_OFFSET, Pages.MAGIC)
        .putInt(Pages.VERSION_OFFSET, Pages.VERSION)
        .putInt(Pages.PAGE_SIZE_OFFSET, PAGE_BYTES)
        .putLong(Pages.ROOT_OFFSET, rootPage)
        .putLong(Pages.FREELIST_OFFSET, FREELIST_PAGE)
        .putLong(Pages.PAGE_COUNT_OFFSET, pageCount)
        .putLong(Pages.TRANSACTION_OFFSET, page); // bbolt keeps transaction T in page T % 2
    return meta.putLong(Pages.CHECKSUM_OFFSET, Pages.checksum(meta)).array();
  }

  private static void putHeader(ByteBuffer into, long page, short flags, int count, int pages) {
    into.putLong(page).putShort(flags).putShort((short) count).putInt(pages - 1);
  }

  private static void encodeLeaf(ByteBuffer page, Leaf leaf) {
    putHeader(page, leaf.page(), Pages.LEAF, leaf.items().size(), leaf.pages());
    int data = Pages.HEADER_BYTES + leaf.items().size() * Pages.ELEMENT_BYTES;
    byte[] previous = new byte[0];
    for (Item item : leaf.items()) {
      byte[] key = item.key();
      byte[] value = item.value();
      Checks.that(Arrays.compareUnsigned(previous, key) < 0, "keys must be in ascending order");
      previous = key;
      int offset = data - page.position();
      page.putInt(leaf.elementFlags()).putInt(offset).putInt(key.length).putInt(value.length);
      page.put(data, key).put(data + key.length, value);
      data += key.length + value.length;
    }
  }

  private static void encodeBranch(ByteBuffer page, Branch branch) {
    putHeader(page, branch.page(), Pages.BRANCH, branch.children().size(), branch.pages());
    int data = Pages.HEADER_BYTES + branch.children().size() * Pages.ELEMENT_BYTES;
    for (Node child : branch.children()) {
      byte[] key = child.firstKey();
      page.putInt(data - page.position()).putInt(key.length).putLong(child.page());
      page.put(data, key);
      data += key.length;
    }
  }
}
