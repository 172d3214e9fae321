package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ManualTest {

  /** Only compiled, because its port is fixed. {@link TypedNodeTest} runs the same calls. */
  static void main() throws IOException {
    var founders = List.of("127.0.0.1:7101");
    try (var node = TypedNode.start(Bank.class, NodeOptions.of(1, founders, Path.of("bank-1")))) {
      Bank.Result result = node.execute(new Bank.Deposit("ann", 100));
      long balance = node.query(bank -> bank.balance("ann"));
      IO.println(result + ", " + balance);
    }
  }

  /** Only compiled. {@link BackupTest} runs the same calls. */
  static List<String> backUpAndRestore(TypedNode<Bank, ?, ?> node, List<String> addresses)
      throws IOException {
    node.backup(Path.of("bank.backup"));
    var options = NodeOptions.of(1, addresses, Path.of("restored-1"));
    List<String> founders = TypedNode.restore(Bank.class, Path.of("bank.backup"), options);
    return founders;
  }

  @Test
  void theManualShowsCompiledCode() throws IOException {
    var code = new StringBuilder();
    for (String name : List.of("Bank", "ManualTest", "MachineSimulatorTest", "DeploymentTest")) {
      code.append(
          Files.readString(Path.of("src/test/java/dev/trimaran/raft/typed", name + ".java")));
    }
    Path example =
        Path.of("../../examples/reservations/src/main/java/dev/trimaran/examples/reservations");
    String seats = Files.readString(example.resolve("Seats.java"));
    assertThat(Path.of("src/test/java/dev/trimaran/raft/typed/Seats.java"))
        .content()
        .endsWith(seats.substring(seats.indexOf("/**")));
    code.append(seats).append(Files.readString(example.resolve("BoxOffice.java")));
    String page = Files.readString(Path.of("../../docs/raft/library.md"));
    String typedPart = page.substring(0, page.indexOf("## Use TLS between nodes"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(typedPart).results())
        .hasSize(9)
        .allSatisfy(block -> assertThat(code).containsIgnoringWhitespaces(block.group(1)));
  }
}
