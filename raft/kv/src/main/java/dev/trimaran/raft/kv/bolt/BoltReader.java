package dev.trimaran.raft.kv.bolt;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Scans the buckets of a bbolt file. The reader holds one page for each level of the tree, and one
 * key and value at a time.
 *
 * <p>Every offset and length in the file is checked before it is used, and a scan visits each page
 * at most once. Any file therefore either is read in linear time or causes a {@link
 * MalformedFileException}.
 */
public final class BoltReader {

  /** The maximum length of a value. etcd recommends requests of at most 10 MiB. */
  static final int MAX_VALUE_BYTES = 256 << 20;

  /** The maximum length of a key, as in bbolt. */
  private static final int MAX_KEY_BYTES = 32_768;

  /** The maximum depth of a tree. Every branch has two children, so no valid file reaches it. */
  private static final int MAX_DEPTH = 40;

  private static final int MAX_BUCKETS = 1024;
  private static final int MIN_PAGE_BYTES = 512;
  private static final int MAX_PAGE_BYTES = 1 << 20;

  /** Receives the items of a bucket. */
  @FunctionalInterface
  public interface Visitor {
    void visit(byte[] key, byte[] value) throws IOException;
  }

  /** Receives the elements of a tree's leaves, with the position of each value in the file. */
  private interface ElementVisitor {
    void visit(byte[] key, boolean isBucket, Node node, long valueOffset, long valueBytes)
        throws IOException;
  }

  private record Meta(int pageBytes, long root, long pageCount, long transaction) {}

  /** A bucket's root page, or 0 and the place in the file of its inline page. */
  private record Bucket(long root, long inlinePosition, long inlineBytes) {}

  private final SeekableByteChannel file;
  private final Meta meta;
  private final Map<String, Bucket> buckets = new HashMap<>();

  /**
   * Reads the meta pages and the list of buckets. The caller remains responsible for closing the
   * file.
   *
   * @throws MalformedFileException if the file is truncated, corrupt or not a bbolt file
   */
  public BoltReader(SeekableByteChannel file) throws IOException {
    this.file = file;
    this.meta = currentMeta();
    long available = file.size() / meta.pageBytes();
    if (meta.pageCount() > available) {
      throw new MalformedFileException(
          "it is truncated: it has " + available + " of " + meta.pageCount() + " pages");
    }
    if (meta.pageCount() > Integer.MAX_VALUE) {
      throw new MalformedFileException("it has more than " + Integer.MAX_VALUE + " pages");
    }
    new Scan(this::addBucket).page(meta.root(), 1);
  }

  private Meta currentMeta() throws IOException {
    Meta first = metaAt(0);
    Meta second = first == null ? null : metaAt(first.pageBytes());
    // Without the first meta page, the page size and thus the second page's position are unknown.
    for (int size = MIN_PAGE_BYTES; first == null && size <= MAX_PAGE_BYTES; size *= 2) {
      Meta candidate = metaAt(size);
      if (candidate != null && candidate.pageBytes() == size) {
        return candidate;
      }
    }
    if (first == null) {
      throw new MalformedFileException(whyNoMeta());
    }
    return second != null && Long.compareUnsigned(second.transaction(), first.transaction()) > 0
        ? second
        : first;
  }

  private @Nullable Meta metaAt(long position) throws IOException {
    if (position + Pages.META_BYTES > file.size()) {
      return null;
    }
    ByteBuffer page = read(position, Pages.META_BYTES);
    int pageBytes = page.getInt(Pages.PAGE_SIZE_OFFSET);
    boolean isValid =
        page.getInt(Pages.MAGIC_OFFSET) == Pages.MAGIC
            && page.getInt(Pages.VERSION_OFFSET) == Pages.VERSION
            && page.getLong(Pages.CHECKSUM_OFFSET) == Pages.checksum(page)
            && pageBytes >= MIN_PAGE_BYTES
            && pageBytes <= MAX_PAGE_BYTES;
    return isValid
        ? new Meta(
            pageBytes,
            page.getLong(Pages.ROOT_OFFSET),
            page.getLong(Pages.PAGE_COUNT_OFFSET),
            page.getLong(Pages.TRANSACTION_OFFSET))
        : null;
  }

  private String whyNoMeta() throws IOException {
    if (file.size() < Pages.META_BYTES) {
      return "it has only " + file.size() + " bytes";
    }
    int magic = read(Pages.MAGIC_OFFSET, Integer.BYTES).getInt(0);
    if (magic == Integer.reverseBytes(Pages.MAGIC)) {
      return "it was written on a big-endian machine, which is not supported";
    }
    return magic == Pages.MAGIC
        ? "both of its meta pages are corrupt or have an unknown version"
        : "it is not a bbolt database";
  }

  private void addBucket(byte[] name, boolean isBucket, Node node, long offset, long bytes)
      throws IOException {
    if (!isBucket || bytes < Pages.BUCKET_BYTES) {
      throw node.corrupt("the root bucket has an item that is not a bucket");
    }
    if (buckets.size() == MAX_BUCKETS) {
      throw new MalformedFileException("it has more than " + MAX_BUCKETS + " buckets");
    }
    long root = node.slice(offset, Long.BYTES).getLong(0);
    long inline = node.position + offset + Pages.BUCKET_BYTES;
    buckets.put(new String(name, ISO_8859_1), new Bucket(root, inline, bytes - Pages.BUCKET_BYTES));
  }

  public boolean hasBucket(String name) {
    return buckets.containsKey(name);
  }

  /**
   * Visits the items of a bucket in ascending order of their keys. A missing bucket has no items.
   *
   * @throws MalformedFileException if the bucket is corrupt or contains a nested bucket
   */
  public void forEach(String name, Visitor visitor) throws IOException {
    Bucket bucket = buckets.get(name);
    if (bucket == null) {
      return;
    }
    Scan scan =
        new Scan((key, isBucket, node, offset, bytes) -> {
          if (isBucket) {
            throw node.corrupt("the bucket '" + name + "' contains another bucket");
          }
          if (bytes > MAX_VALUE_BYTES) {
            throw node.corrupt("a value is longer than " + MAX_VALUE_BYTES + " bytes");
          }
          visitor.visit(key, node.slice(offset, bytes).array());
        });
    if (bucket.root() == 0) {
      scan.leaf(new Node(bucket.inlinePosition(), bucket.inlineBytes()));
    } else {
      scan.page(bucket.root(), 1);
    }
  }

  private ByteBuffer read(long position, int bytes) throws IOException {
    ByteBuffer buffer = Pages.allocate(bytes);
    file.position(position);
    while (buffer.hasRemaining()) {
      if (file.read(buffer) < 0) {
        throw new MalformedFileException("it is truncated");
      }
    }
    return buffer;
  }

  /** A page with its overflow pages, or an inline page. Only the first page is kept in memory. */
  private final class Node {

    private final long position;
    private final ByteBuffer firstPage;
    private long bytes;

    Node(long position, long bytes) throws IOException {
      this.position = position;
      this.bytes = bytes;
      this.firstPage = read(position, (int) Math.min(bytes, meta.pageBytes()));
    }

    ByteBuffer slice(long offset, long length) throws IOException {
      if (offset + length > bytes) {
        throw corrupt("an element extends beyond its page");
      }
      return offset + length <= firstPage.capacity()
          ? Pages.allocate((int) length).put(0, firstPage, (int) offset, (int) length)
          : read(position + offset, (int) length);
    }

    ByteBuffer header() throws IOException {
      return slice(0, Pages.HEADER_BYTES);
    }

    int count() throws IOException {
      return Short.toUnsignedInt(header().getShort(Pages.COUNT_OFFSET));
    }

    MalformedFileException corrupt(String problem) {
      return new MalformedFileException(
          "page " + position / meta.pageBytes() + " is corrupt: " + problem);
    }
  }

  /** One depth-first traversal of a tree. */
  private final class Scan {

    private final ElementVisitor visitor;
    private final BitSet visited = new BitSet();
    private byte[] previousKey = new byte[0];

    Scan(ElementVisitor visitor) {
      this.visitor = visitor;
    }

    void page(long id, int depth) throws IOException {
      Node node = open(id);
      short flags = node.header().getShort(Pages.FLAGS_OFFSET);
      if (flags == Pages.LEAF) {
        leaf(node);
        return;
      }
      int count = node.count();
      if (flags != Pages.BRANCH || count == 0 || depth == MAX_DEPTH) {
        throw node.corrupt("it is neither a leaf nor a valid branch");
      }
      for (int i = 0; i < count; i++) {
        page(node.slice(elementOffset(i), Pages.ELEMENT_BYTES).getLong(8), depth + 1);
      }
    }

    private Node open(long id) throws IOException {
      if (id < Pages.META_PAGES || id >= meta.pageCount()) {
        throw new MalformedFileException(
            "it is corrupt: it refers to page " + id + ", which does not exist");
      }
      Node node = new Node(id * meta.pageBytes(), meta.pageBytes());
      long end = id + 1 + unsigned(node.header(), Pages.OVERFLOW_OFFSET);
      if (node.header().getLong(0) != id || end > meta.pageCount()) {
        throw node.corrupt("its header is invalid");
      }
      if (!visited.get((int) id, (int) end).isEmpty()) {
        throw node.corrupt("it is part of the tree twice");
      }
      visited.set((int) id, (int) end);
      node.bytes = (end - id) * meta.pageBytes();
      return node;
    }

    void leaf(Node node) throws IOException {
      if (node.header().getShort(Pages.FLAGS_OFFSET) != Pages.LEAF) {
        throw node.corrupt("an inline bucket is not a leaf");
      }
      int count = node.count();
      long expectedOffset = elementOffset(count);
      for (int i = 0; i < count; i++) {
        ByteBuffer element = node.slice(elementOffset(i), Pages.ELEMENT_BYTES);
        long keyOffset = elementOffset(i) + unsigned(element, 4);
        long keyBytes = unsigned(element, 8);
        long valueBytes = unsigned(element, 12);
        long end = keyOffset + keyBytes + valueBytes;
        // bbolt leaves no gaps between items, so this check also finds most corrupt lengths.
        if (keyOffset != expectedOffset || keyBytes > MAX_KEY_BYTES || end > node.bytes) {
          throw node.corrupt("an element has an invalid offset or length");
        }
        expectedOffset = end;
        byte[] key = node.slice(keyOffset, keyBytes).array();
        if (Arrays.compareUnsigned(previousKey, key) >= 0) {
          throw node.corrupt("its keys are out of order");
        }
        previousKey = key;
        boolean isBucket = (element.getInt(0) & Pages.BUCKET_ELEMENT) != 0;
        visitor.visit(key, isBucket, node, keyOffset + keyBytes, valueBytes);
      }
    }
  }

  private static long elementOffset(int index) {
    return Pages.HEADER_BYTES + (long) index * Pages.ELEMENT_BYTES;
  }

  private static long unsigned(ByteBuffer buffer, int offset) {
    return Integer.toUnsignedLong(buffer.getInt(offset));
  }
}
