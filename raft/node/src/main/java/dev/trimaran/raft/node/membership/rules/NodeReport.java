package dev.trimaran.raft.node.membership.rules;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's answer to a probe. Progress is requested on demand and never replicated, so copying a
 * large log causes no writes to the list. A later release may append fields to the encoding.
 *
 * @param groups the groups that are running on the node, including the list's own group
 * @param waitsFor the local condition that keeps the node from becoming a voter, or empty
 * @param caughtUp whether a linearizable read of every group has just completed in time; always
 *     false unless the probe asked for that check
 * @param attributes the attributes that the application has published
 */
public record NodeReport(
    Map<Long, Position> groups, String waitsFor, boolean caughtUp, Map<String, String> attributes) {

  /** The log indexes of one group on one node. */
  public record Position(long applied, long committed) {}

  public byte[] encode() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeInt(groups.size());
      for (Map.Entry<Long, Position> group : new TreeMap<>(groups).entrySet()) {
        out.writeLong(group.getKey());
        out.writeLong(group.getValue().applied());
        out.writeLong(group.getValue().committed());
      }
      out.writeUTF(waitsFor);
      out.writeBoolean(caughtUp);
      out.writeInt(attributes.size());
      for (Map.Entry<String, String> attribute : new TreeMap<>(attributes).entrySet()) {
        out.writeUTF(attribute.getKey());
        out.writeUTF(attribute.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static NodeReport decode(byte[] bytes) {
    try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      Map<Long, Position> groups = new TreeMap<>();
      for (int left = in.readInt(); left > 0; left--) {
        groups.put(in.readLong(), new Position(in.readLong(), in.readLong()));
      }
      String waitsFor = in.readUTF();
      boolean caughtUp = in.readBoolean();
      Map<String, String> attributes = new TreeMap<>();
      for (int left = in.readInt(); left > 0; left--) {
        attributes.put(in.readUTF(), in.readUTF());
      }
      return new NodeReport(groups, waitsFor, caughtUp, attributes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
