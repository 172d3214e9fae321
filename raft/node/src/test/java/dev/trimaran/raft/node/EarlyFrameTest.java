package dev.trimaran.raft.node;

import static dev.trimaran.raft.node.SimulatedCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.storageid.MemberState;
import dev.trimaran.raft.node.wire.Frame;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A real network, unlike the simulated one, can deliver a frame while the node is starting. */
class EarlyFrameTest {

  private record EarlyDelivery(Network network, NodeId from, ByteBuffer frame) implements Network {
    @Override
    public void open(Receiver receiver) {
      network.open(receiver);
      receiver.received(from, frame);
    }

    @Override
    public boolean send(NodeId to, ByteBuffer... parts) {
      return network.send(to, parts);
    }

    @Override
    public void close() {
      network.close();
    }
  }

  @Test
  void aNewNodeIsAdmittedAfterAResponseToItsPreviousIncarnation() throws IOException {
    var cluster = new SimulatedCluster(1, 5);
    cluster.start(1, 2);
    cluster.run(1);
    var response =
        new Frame.HandshakeResponse(
            cluster.record(1).storageId(), false, false, Frame.Members.CHANGED);
    ByteBuffer frame = new FrameCodec(1, cluster.record(2).storageId()).encode(response);
    cluster.crash(1);
    World world = cluster.simulation.world(id(1));
    var network = new EarlyDelivery(world.network(), id(2), frame);
    RaftNode.start(
        new World(world.clock(), world.randomness(), world.disk(), network, world.loops()),
        cluster.config.withSelf(id(1)),
        new ListMachine());
    cluster.start(3, 4, 5);
    cluster.run(20);
    assertThat(cluster.record(1).state()).isEqualTo(MemberState.MEMBER);
  }
}
