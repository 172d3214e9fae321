package dev.trimaran.raft.core.membership;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;

/**
 * Encodes a membership configuration as the data of a log entry. The big-endian format is a version
 * byte followed by three sets: the voters, the outgoing voters (the old voters during joint
 * consensus) and the learners. Each set is a 32-bit count followed by 64-bit node IDs.
 */
public final class ConfigurationCodec {

  private static final byte VERSION = 1;

  private ConfigurationCodec() {}

  public static byte[] encode(Configuration configuration) {
    int ids =
        configuration.voters().size()
            + configuration.outgoing().size()
            + configuration.learners().size();
    var buffer = ByteBuffer.allocate(1 + 3 * Integer.BYTES + ids * Long.BYTES);
    buffer.put(VERSION);
    writeNodes(buffer, configuration.voters());
    writeNodes(buffer, configuration.outgoing());
    writeNodes(buffer, configuration.learners());
    return buffer.array();
  }

  public static Configuration decode(byte[] data) {
    var buffer = ByteBuffer.wrap(data);
    Checks.that(buffer.get() == VERSION, "a configuration entry must have a known version");
    return new Configuration(readNodes(buffer), readNodes(buffer), readNodes(buffer));
  }

  private static void writeNodes(ByteBuffer buffer, Set<NodeId> nodes) {
    buffer.putInt(nodes.size());
    nodes.forEach(node -> buffer.putLong(node.value()));
  }

  private static Set<NodeId> readNodes(ByteBuffer buffer) {
    var nodes = new TreeSet<NodeId>();
    for (int remaining = buffer.getInt(); remaining > 0; remaining--) {
      nodes.add(new NodeId(buffer.getLong()));
    }
    return nodes;
  }
}
