package dev.trimaran.server.node;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.core.ring.OwnershipTable;
import dev.trimaran.cache.core.ring.TableCodec;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** The cache's ownership table as the state of a Raft group. A snapshot is the table's bytes. */
final class TableMachine implements StateMachine {

  /** A proposer reads in the table what became of its command. */
  private static final Result NOTHING = () -> new byte[0];

  private final Consumer<OwnershipTable> published;
  private OwnershipTable table = OwnershipTable.EMPTY;

  /**
   * @param published gets the table after each batch of commands
   */
  TableMachine(Consumer<OwnershipTable> published) {
    this.published = published;
  }

  @Override
  public Result apply(long index, long term, byte[] command) {
    try {
      table = table.apply(TableCodec.decodeCommand(command));
      return NOTHING;
    } catch (DecodeException e) {
      // To pass over it would make this table differ from the others.
      throw new IllegalStateException(
          "entry " + index + " of the cache's table cannot be applied: " + e.getMessage(), e);
    }
  }

  @Override
  public Result decodeResult(byte[] encoded) {
    return NOTHING;
  }

  @Override
  public void batchApplied(long index) {
    published.accept(table);
  }

  @Override
  public Snapshot snapshot() {
    OwnershipTable captured = table;
    return new Snapshot() {
      private boolean written;

      @Override
      public byte[] next() {
        byte[] chunk = written ? new byte[0] : TableCodec.encode(captured);
        written = true;
        return chunk;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    try {
      table = TableCodec.decodeTable(snapshot.readAllBytes());
    } catch (DecodeException e) {
      throw new IOException("a snapshot of the cache's table cannot be read: " + e.getMessage(), e);
    }
  }
}
