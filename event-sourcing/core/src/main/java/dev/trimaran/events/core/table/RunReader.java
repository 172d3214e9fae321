package dev.trimaran.events.core.table;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.index.SegmentDirectory;
import dev.trimaran.events.core.model.Direction;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the run that a {@link RunWriter} has encoded, one block at a time. */
public record RunReader<X extends Exception>(Run run, Blocks<X> blocks) implements Rows<X> {

  /** Reads the blocks of the file. */
  public interface Blocks<X extends Exception> {

    /** Returns the result of {@link #verify} for a block. */
    ByteBuffer read(long offset, int bytes) throws X;
  }

  /** Returns a block's content, after checking that it is intact and at the place that it names. */
  public static ByteBuffer verify(ByteBuffer block, Run run, long offset) throws DecodeException {
    ByteBuffer content = SegmentDirectory.verify(block);
    int address = content.limit() - RowBlock.ADDRESS_BYTES;
    if (content.getLong(address) != run.id() || content.getLong(address + Long.BYTES) != offset) {
      throw new DecodeException("the block belongs to another file or offset", 0);
    }
    return content;
  }

  @Override
  public @Nullable Row seek(RowKey key, Direction direction) throws X {
    boolean isBeyond = direction == Direction.FORWARDS && key.number() > run.maxNumber();
    return isBeyond ? null : seek(root(), run.height(), key, direction);
  }

  private @Nullable Row seek(RowBlock block, int level, RowKey key, Direction direction) throws X {
    int index = block.ceiling(key);
    Row found = index < block.size() ? seekAt(block, index, level, key, direction) : null;
    if (found == null
        && direction == Direction.BACKWARDS
        && index > 0
        && block.key(index - 1).hasSameName(key)) {
      return seekAt(block, index - 1, level, key, direction);
    }
    return found;
  }

  /** Examines one row of a leaf, or the block that one row of a higher level points to. */
  private @Nullable Row seekAt(
      RowBlock block, int index, int level, RowKey key, Direction direction) throws X {
    if (level == 0) {
      RowKey found = block.key(index);
      boolean isInDirection = direction == Direction.FORWARDS || found.number() <= key.number();
      return found.hasSameName(key) && isInDirection ? block.row(index) : null;
    }
    ByteBuffer pointer = block.value(index);
    if (level == 1 && !filter(pointer).mightContain(key.low())) {
      return null;
    }
    return seek(child(pointer), level - 1, key, direction);
  }

  private static BloomFilter filter(ByteBuffer pointer) {
    return new BloomFilter(
        pointer.slice(RunWriter.POINTER_BYTES, pointer.limit() - RunWriter.POINTER_BYTES));
  }

  private RowBlock root() throws X {
    return new RowBlock(blocks.read(run.bytes() - run.rootBytes(), run.rootBytes()));
  }

  private RowBlock child(ByteBuffer pointer) throws X {
    return new RowBlock(blocks.read(pointer.getLong(0), pointer.getInt(Long.BYTES)));
  }

  /** Returns all rows. The cursor reads every block of the file once. */
  public RowCursor<X> cursor() throws X {
    return new Scan(root(), run.height());
  }

  private final class Scan implements RowCursor<X> {
    private final RowBlock block;
    private final int level;
    private RowCursor<X> below = () -> null;
    private int index;

    Scan(RowBlock block, int level) {
      this.block = block;
      this.level = level;
    }

    @Override
    public @Nullable Row next() throws X {
      Row row = below.next();
      if (row != null || index == block.size()) {
        return row;
      }
      int current = index++;
      if (level == 0) {
        return block.row(current);
      }
      below = new Scan(child(block.value(current)), level - 1);
      return below.next();
    }
  }
}
