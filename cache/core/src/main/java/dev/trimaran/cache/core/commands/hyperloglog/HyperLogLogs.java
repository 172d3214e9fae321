package dev.trimaran.cache.core.commands.hyperloglog;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.Arrays;

/** Implements {@code PFADD}, {@code PFCOUNT} and {@code PFMERGE}. */
final class HyperLogLogs {

  private final ValueLimits limits;
  private final Sketch sketch = new Sketch();
  private final StringValue value = new StringValue();
  private final byte[] union = new byte[Sketch.DENSE_BYTES];

  HyperLogLogs(ValueLimits limits) {
    this.limits = limits;
  }

  void add(Call call) {
    Arguments args = call.arguments();
    long handle = open(call, 1, Access.WRITE);
    int updates = 0;
    if (handle == Keyspace.ABSENT) {
      sketch.clear();
      updates++;
    } else {
      call.keys().markEdited(handle);
    }
    long limit = limits.sparseHyperLogLogBytes();
    for (int i = 2; i < call.count(); i++) {
      if (sketch.add(args.array(), args.offset(i), args.length(i), limit)) {
        updates++;
      }
    }
    if (updates > 0) {
      store(call, handle);
      call.dirty(updates - 1);
    }
    call.reply().integer(updates > 0 ? 1 : 0);
  }

  void count(Call call) {
    if (call.count() > 2) {
      computeUnion(call);
      call.reply().integer(Estimate.ofDense(union, Sketch.HEADER_BYTES));
      return;
    }
    long handle = open(call, 1, Access.READ);
    if (handle == Keyspace.ABSENT) {
      call.reply().integer(0);
      return;
    }
    Keyspace keys = call.keys();
    Arguments args = call.arguments();
    keys.markEdited(handle);
    if (!sketch.hasCachedCardinality()) {
      call.effects().beforeChange(keys, args.array(), args.offset(1), args.length(1));
      long cardinality = sketch.estimate();
      sketch.cardinality(cardinality);
      System.arraycopy(
          sketch.array(),
          sketch.offset(),
          keys.array(handle),
          keys.offset(handle),
          Sketch.HEADER_BYTES);
      keys.touch(handle);
      call.effects().modified(keys, args.array(), args.offset(1), args.length(1));
      call.dirty(1);
    }
    call.reply().integer(sketch.cardinality());
  }

  /** Merges all keys of a request into {@link #union}. Returns whether any of them is dense. */
  private boolean computeUnion(Call call) {
    Arrays.fill(union, (byte) 0);
    boolean isEmpty = true;
    boolean dense = false;
    for (int i = 1; i < call.count(); i++) {
      if (open(call, i, Access.READ) != Keyspace.ABSENT) {
        dense |= sketch.isDense();
        sketch.mergeInto(union, isEmpty);
        isEmpty = false;
      }
    }
    return dense;
  }

  void merge(Call call) {
    boolean dense = computeUnion(call);
    long handle = open(call, 1, Access.WRITE);
    if (handle == Keyspace.ABSENT) {
      sketch.clear();
    }
    if (dense && !sketch.isDense()) {
      sketch.makeDense();
    }
    sketch.raiseAll(union, limits.sparseHyperLogLogBytes());
    store(call, handle);
    call.reply().ok();
  }

  /**
   * Looks up a key and, if it exists, loads its HyperLogLog into {@code sketch}. Returns the
   * entry's handle, or {@link Keyspace#ABSENT}. Throws the error reply if the value is not a
   * HyperLogLog.
   */
  private long open(Call call, int key, Access access) {
    long handle = call.find(key, access, ValueType.STRING);
    if (handle != Keyspace.ABSENT) {
      Keyspace keys = call.keys();
      sketch.open(keys.array(handle), keys.offset(handle), keys.length(handle));
    }
    return handle;
  }

  /** Stores the modified sketch as the string value of the command's key (argument 1). */
  private void store(Call call, long handle) {
    sketch.invalidateCardinality();
    Keyspace keys = call.keys();
    Arguments args = call.arguments();
    if (handle == Keyspace.ABSENT) {
      value.ofEdited(sketch.array(), sketch.offset(), sketch.length());
      keys.set(args.array(), args.offset(1), args.length(1), value, Keyspace.NO_EXPIRY);
    } else {
      sketch.store(keys, handle);
    }
    call.changed(KeyEvent.STRING, "pfadd", 1);
  }
}
