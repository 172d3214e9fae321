package dev.trimaran.examples.reservations;

import dev.trimaran.examples.reservations.Seats.Command;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.typed.Change;
import dev.trimaran.raft.typed.NodeOptions;
import dev.trimaran.raft.typed.TypedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

/** Runs {@link Seats} on three nodes. A real deployment gives each node its own process. */
final class BoxOffice {

  void main() throws Exception {
    var founders = FreePorts.pick(3).stream().map(port -> "127.0.0.1:" + port).toList();
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "seats");
    List<TypedNode<Seats, Command, Boolean>> nodes = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      var options = NodeOptions.of(id, founders, data.resolve("n" + id));
      nodes.add(TypedNode.start(Seats.class, options.withTimeout(Duration.ofSeconds(20))));
    }
    nodes.getFirst().query(seats -> true); // Waits for the first election.
    var expired = new CountDownLatch(1);
    nodes
        .getLast()
        .onChange(change -> {
          switch (change) {
            case Change.Gap(Seats state) -> IO.println("seats: " + state.customers);
            case Change.Applied(long index, Command command, Boolean accepted) -> {
              IO.println(command + (accepted ? "" : " is rejected"));
              if (command instanceof Seats.Expire) {
                expired.countDown();
              }
            }
          }
        });
    send(nodes, new Seats.Reserve("1A", "ann"));
    send(nodes, new Seats.Confirm("1A", "ann"));
    send(nodes, new Seats.Reserve("1A", "bob"));
    send(nodes, new Seats.Reserve("1B", "bob"));
    nodes.removeFirst().close();
    expired.await();
    IO.println("sold: " + nodes.getLast().queryLocal(seats -> seats.customers));
    nodes.forEach(TypedNode::close);
  }

  /** Tries each node in turn. The ID keeps a command whose reply was lost from running twice. */
  static boolean send(List<TypedNode<Seats, Command, Boolean>> nodes, Command command) {
    String id = UUID.randomUUID().toString();
    for (int attempt = 1; ; attempt++) {
      try {
        return nodes.get(attempt % nodes.size()).execute(id, command);
      } catch (RaftException e) {
        if (attempt == 6) {
          throw e;
        }
      }
    }
  }
}
