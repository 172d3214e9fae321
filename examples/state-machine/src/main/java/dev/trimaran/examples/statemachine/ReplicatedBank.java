package dev.trimaran.examples.statemachine;

import dev.trimaran.examples.statemachine.Bank.Deposit;
import dev.trimaran.examples.statemachine.Bank.Withdraw;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.typed.MachineSimulator;
import dev.trimaran.raft.typed.NodeOptions;
import dev.trimaran.raft.typed.TypedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Tests the bank in the simulator, and then runs it on three nodes, one of which restarts. */
final class ReplicatedBank {

  void main() throws IOException {
    simulate();

    // A real deployment runs each node in its own process, with a fixed address.
    var founders = FreePorts.pick(3).stream().map(port -> "127.0.0.1:" + port).toList();
    Path data = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "bank");
    try (var second = TypedNode.start(Bank.class, options(2, founders, data));
        var third = TypedNode.start(Bank.class, options(3, founders, data))) {
      try (var first = TypedNode.start(Bank.class, options(1, founders, data))) {
        IO.println("node 1, deposit 100: " + first.execute(new Deposit("ann", 100)));
      }
      IO.println("node 1 has stopped");
      IO.println("node 2, withdraw 30: " + second.execute(new Withdraw("ann", 30)));
      IO.println("node 3, withdraw 80: " + third.execute(new Withdraw("ann", 80)));

      try (var first = TypedNode.start(Bank.class, options(1, founders, data))) {
        long balance = first.query(bank -> bank.balance("ann"));
        IO.println("node 1 has restarted and reads " + balance);
      }
    }
  }

  private static NodeOptions options(int id, List<String> founders, Path data) {
    return NodeOptions.of(id, founders, data.resolve("n" + id)).withTimeout(Duration.ofMinutes(1));
  }

  /**
   * In your project, this call belongs in a unit test. To see it fail, make the balances transient.
   */
  private static void simulate() {
    MachineSimulator.check(
        Bank.class,
        random ->
            random.nextBoolean()
                ? new Deposit("ann", random.nextInt(100))
                : new Withdraw("ann", random.nextInt(100)),
        bank -> {
          if (bank.balance("ann") < 0) {
            throw new AssertionError("the account is overdrawn");
          }
        });
    IO.println("the bank survived simulated crashes and network partitions");
  }
}
