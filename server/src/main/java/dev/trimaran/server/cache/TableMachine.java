package dev.trimaran.server.cache;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.raft.node.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * The state machine for the cache's cluster table ({@link OwnershipTable}), which records which
 * nodes store which keys. A snapshot consists of the encoded table.
 */
final class TableMachine implements StateMachine {

  /**
   * The empty result of every command. The node that proposed a command learns the outcome by
   * looking at the updated table.
   */
  private static final Result NOTHING = () -> new byte[0];

  private final Consumer<OwnershipTable> listener;
  private OwnershipTable table = OwnershipTable.EMPTY;

  /**
   * Creates a state machine with an empty table.
   *
   * @param listener a callback that receives the table after each batch of commands
   */
  TableMachine(Consumer<OwnershipTable> listener) {
    this.listener = listener;
  }

  @Override
  public Result apply(long index, long term, byte[] command) {
    try {
      table = table.apply(TableCodec.decodeCommand(command));
      return NOTHING;
    } catch (DecodeException e) {
      // Skipping the command would make this table diverge from the other nodes' tables.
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
    listener.accept(table);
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
