package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.raft.node.model.SnapshotPolicy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A node of {@link Seats} that reads requests such as {@code ID reserve SEAT CUSTOMER}, and prints
 * the answers and what its listeners receive.
 */
final class SeatsProcess {

  private SeatsProcess() {}

  /** The arguments are the node's ID, the founders and the directory. */
  public static void main(String[] args) throws IOException {
    NodeOptions options =
        NodeOptions.of(Long.parseLong(args[0]), List.of(args[1].split(",")), Path.of(args[2]))
            .withRaft(raft -> raft.withSnapshots(new SnapshotPolicy(100, 1 << 20, 10)));
    try (var node = TypedNode.start(Seats.class, options)) {
      node.onLeadership(isLeader -> System.out.println("leader " + isLeader));
      node.onChange(change -> {
        if (change instanceof Change.Applied(long index, Seats.Expire(String seat), Boolean ok)) {
          System.out.println("expired " + seat + " " + index);
        }
      });
      var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ");
        CompletableFuture<?> answer =
            switch (words[1]) {
              case "reserve" -> node.executeAsync(words[0], new Seats.Reserve(words[2], words[3]));
              case "confirm" -> node.executeAsync(words[0], new Seats.Confirm(words[2], words[3]));
              case "backup" -> backup(node, Path.of(args[2]).resolveSibling(words[2]));
              default ->
                  CompletableFuture.supplyAsync(
                      () -> node.query(seats -> seats.customers.getOrDefault(words[2], "free")),
                      Thread::startVirtualThread);
            };
        answer.thenAccept(result -> System.out.println("answer " + words[0] + " " + result));
      }
    }
  }

  private static CompletableFuture<String> backup(TypedNode<?, ?, ?> node, Path file) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            node.backup(file);
            return "saved";
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        Thread::startVirtualThread);
  }
}
