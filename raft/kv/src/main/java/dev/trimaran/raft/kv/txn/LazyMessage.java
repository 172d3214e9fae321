package dev.trimaran.raft.kv.txn;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveResponse;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.ResponseOp;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * A response whose keys are converted to messages one at a time, while it is encoded. A generated
 * message needs about 140 bytes of heap for each key, which is more than the store needs for a
 * small key. This class needs one reference.
 *
 * <p>It has the descriptor and the encoding of the generated message, but not its class. Transports
 * must therefore use responses only through the {@link Message} interface.
 */
public final class LazyMessage extends AbstractMessage {

  /** A response with at most this many keys is a generated message, which is faster. */
  public static final int MAX_EAGER_ITEMS = 64;

  /** The heap of a small generated message with its strings. */
  static final int MESSAGE_BYTES = 144;

  /** The heap for one element of a lazy list, including the list's spare capacity. */
  static final int REFERENCE_BYTES = 8;

  private final Message prototype;
  private final Map<FieldDescriptor, Object> fields;

  private LazyMessage(Message prototype, Map<FieldDescriptor, Object> fields) {
    this.prototype = prototype;
    this.fields = Collections.unmodifiableMap(fields);
  }

  /**
   * Returns {@code base} with one more field, whose value is a message or a list that is not empty.
   */
  public static Message with(Message base, int fieldNumber, Object value) {
    Map<FieldDescriptor, Object> fields = new TreeMap<>(base.getAllFields());
    fields.put(base.getDescriptorForType().findFieldByNumber(fieldNumber), value);
    return new LazyMessage(base.getDefaultInstanceForType(), fields);
  }

  /** Returns a list that creates an element whenever it is read. */
  public static <T> List<T> list(int size, IntFunction<T> element) {
    return new LazyList<>(size, element);
  }

  /** Returns the elements of a repeated field of a lazy or generated message. */
  @SuppressWarnings("unchecked") // The field's number determines the type.
  public static <T> List<T> items(Message message, int fieldNumber) {
    return (List<T>)
        message.getField(message.getDescriptorForType().findFieldByNumber(fieldNumber));
  }

  /** Estimates the heap of a message or field, without the keys and values that it shares. */
  public static long heapBytes(Object value) {
    return switch (value) {
      case LazyList<?> lazy -> (long) REFERENCE_BYTES * lazy.size();
      case Collection<?> items -> items.stream().mapToLong(LazyMessage::heapBytes).sum();
      // The frequent responses avoid reflection.
      case RangeResponse range -> (long) MESSAGE_BYTES * range.getKvsCount();
      case WatchResponse watch -> 2L * MESSAGE_BYTES * watch.getEventsCount();
      case TxnResponse txn -> heapBytes(txn.getResponsesList());
      case ResponseOp op when op.hasResponsePut() || op.hasResponseRange() ->
          MESSAGE_BYTES + heapBytes(op.getResponseRange());
      case PutResponse _ -> MESSAGE_BYTES;
      case LeaseKeepAliveResponse _ -> 0;
      case KeyValue _ -> MESSAGE_BYTES;
      case Message message -> MESSAGE_BYTES / 4 + heapBytes(message.getAllFields().values());
      default -> MESSAGE_BYTES / 4;
    };
  }

  @Override
  public Map<FieldDescriptor, Object> getAllFields() {
    return fields;
  }

  @Override
  public boolean hasField(FieldDescriptor field) {
    return fields.containsKey(field);
  }

  @Override
  public Object getField(FieldDescriptor field) {
    Object value = fields.get(field);
    return value == null ? prototype.getField(field) : value;
  }

  @Override
  public int getRepeatedFieldCount(FieldDescriptor field) {
    return ((List<?>) getField(field)).size();
  }

  @Override
  public Object getRepeatedField(FieldDescriptor field, int index) {
    return ((List<?>) getField(field)).get(index);
  }

  @Override
  public UnknownFieldSet getUnknownFields() {
    return prototype.getUnknownFields();
  }

  @Override
  public Descriptor getDescriptorForType() {
    return prototype.getDescriptorForType();
  }

  @Override
  public Message getDefaultInstanceForType() {
    return prototype;
  }

  @Override
  public Parser<? extends Message> getParserForType() {
    return prototype.getParserForType();
  }

  @Override
  public Message.Builder newBuilderForType() {
    return prototype.newBuilderForType();
  }

  @Override
  public Message.Builder toBuilder() {
    throw new UnsupportedOperationException("a builder would hold all elements at once");
  }

  private static final class LazyList<T> extends AbstractList<T> implements RandomAccess {

    private final int size;
    private final IntFunction<T> element;

    LazyList(int size, IntFunction<T> element) {
      this.size = size;
      this.element = element;
    }

    @Override
    public T get(int index) {
      return element.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public List<T> subList(int from, int to) {
      return new LazyList<>(to - from, at -> get(from + at));
    }
  }
}
