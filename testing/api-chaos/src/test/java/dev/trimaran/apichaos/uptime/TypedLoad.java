package dev.trimaran.apichaos.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.typed.NodeOptions;
import dev.trimaran.raft.typed.TypedMachine;
import dev.trimaran.raft.typed.TypedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Three typed Raft nodes, with commands, queries, listeners and leader transfers. */
final class TypedLoad implements Workload, AutoCloseable {
  record Add(long amount) {}

  static final class Sum implements TypedMachine<Add, Long> {
    private long total;

    @Override
    public Long apply(Add command) {
      total += command.amount();
      return total;
    }
  }

  private final List<TypedNode<Sum, Add, Long>> nodes = new ArrayList<>();

  TypedLoad(Path directory) throws IOException {
    List<String> founders =
        FreePorts.pick(3).stream().map(port -> Target.HOST + ":" + port).toList();
    for (int id = 1; id <= founders.size(); id++) {
      var options =
          NodeOptions.of(id, founders, directory.resolve("typed-" + id))
              .withRaft(raft -> raft.withSnapshots(new SnapshotPolicy(20, 1 << 20, 5)));
      nodes.add(TypedNode.start(Sum.class, options));
    }
  }

  @Override
  public void run(long id) throws InterruptedException, ExecutionException {
    for (var node : nodes) {
      var changes = node.onChange(change -> {});
      var leadership = node.onLeadership(isLeader -> {});
      try (changes;
          leadership) {
        node.execute(new Add(1));
        node.execute("command-" + id, new Add(1));
        assertThat(node.<Long>query(sum -> sum.total)).isPositive();
        assertThat(node.raft().stopped()).isNotDone();
      }
    }
    for (int i = 0; i < nodes.size(); i++) {
      if (nodes.get(i).raft().view().role() == Role.LEADER) {
        nodes.get(i).raft().transferLeadership(new NodeId((i + 1) % nodes.size() + 1)).get();
        return;
      }
    }
  }

  @Override
  public void close() {
    nodes.forEach(TypedNode::close);
  }
}
