package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the data of a class's {@code writeObject} to its {@code readObject} by reference. The
 * default methods do nothing, because the fields have been copied. A method that is not overridden
 * here, such as {@code readFields}, throws, and the value is then not cached.
 */
final class HookStreams {
  private final List<@Nullable Object> items = new ArrayList<>();
  private final Budget budget;
  private final ByteArrayOutputStream rawBytes = new ByteArrayOutputStream();
  private int position;

  HookStreams(Budget budget) {
    this.budget = budget;
  }

  final class Output extends ObjectOutputStream {
    Output() throws IOException {}

    @Override
    protected void writeObjectOverride(@Nullable Object value) {
      budget.spend(Budget.ALLOCATION);
      items.add(value);
    }

    @Override
    public void defaultWriteObject() {}

    @Override
    public void flush() {}

    @Override
    public void write(byte[] bytes) {
      write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      budget.spend(length);
      rawBytes.write(bytes, offset, length);
    }

    @Override
    public void writeBoolean(boolean value) {
      writeObjectOverride(value);
    }

    @Override
    public void writeByte(int value) {
      writeObjectOverride((byte) value);
    }

    @Override
    public void writeInt(int value) {
      writeObjectOverride(value);
    }

    @Override
    public void writeLong(long value) {
      writeObjectOverride(value);
    }

    @Override
    public void writeFloat(float value) {
      writeObjectOverride(value);
    }

    @Override
    public void writeDouble(double value) {
      writeObjectOverride(value);
    }

    @Override
    public void writeUTF(String value) {
      writeObjectOverride(value);
    }
  }

  final class Input extends ObjectInputStream {
    private final ByteBuffer unread = ByteBuffer.wrap(rawBytes.toByteArray());

    Input() throws IOException {}

    @Override
    protected @Nullable Object readObjectOverride() {
      return items.get(position++);
    }

    @Override
    public void defaultReadObject() {}

    @Override
    public void readFully(byte[] bytes) {
      unread.get(bytes);
    }

    @Override
    public void readFully(byte[] bytes, int offset, int length) {
      unread.get(bytes, offset, length);
    }

    @Override
    public boolean readBoolean() {
      return (Boolean) requireNonNull(readObjectOverride());
    }

    @Override
    public byte readByte() {
      return (Byte) requireNonNull(readObjectOverride());
    }

    @Override
    public int readInt() {
      return (Integer) requireNonNull(readObjectOverride());
    }

    @Override
    public long readLong() {
      return (Long) requireNonNull(readObjectOverride());
    }

    @Override
    public float readFloat() {
      return (Float) requireNonNull(readObjectOverride());
    }

    @Override
    public double readDouble() {
      return (Double) requireNonNull(readObjectOverride());
    }

    @Override
    public String readUTF() {
      return (String) requireNonNull(readObjectOverride());
    }
  }
}
