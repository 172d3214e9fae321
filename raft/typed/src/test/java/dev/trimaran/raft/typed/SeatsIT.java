package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.linearizability.Call;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Model;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of the reservations on three processes, with failovers and a restore. */
@Tag("soak")
class SeatsIT {

  private static final int SEATS = 300;

  private record Request(String kind, String seat, String customer) {}

  private record Seat(String customer, boolean isConfirmed) {
    static final Seat FREE = new Seat("free", false);
  }

  private record Expiry(String seat, long index) {}

  /** An expiry is an operation too. It is valid only for a reservation that is not confirmed. */
  private static final class SeatModel implements Model<Seat, Request, String> {
    @Override
    public Seat initial() {
      return Seat.FREE;
    }

    @Override
    public Object key(Request request) {
      return request.seat();
    }

    @Override
    public Step<Seat, String> apply(Seat seat, Request request) {
      boolean isFree = seat.equals(Seat.FREE);
      return switch (request.kind()) {
        case "reserve" -> step(isFree, new Seat(request.customer(), false), seat);
        case "confirm" ->
            step(seat.customer().equals(request.customer()), new Seat(seat.customer(), true), seat);
        case "expire" -> step(!isFree && !seat.isConfirmed(), Seat.FREE, seat);
        default -> new Step<>(seat, seat.customer());
      };
    }

    private static Step<Seat, String> step(boolean isAccepted, Seat next, Seat unchanged) {
      return new Step<>(isAccepted ? next : unchanged, Boolean.toString(isAccepted));
    }
  }

  @TempDir Path directory;

  private final List<String> addresses =
      FreePorts.pick(6).stream().map(port -> "127.0.0.1:" + port).toList();
  private List<String> founders = addresses.subList(0, 3);
  private String prefix = "n";
  private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
  private final Map<Integer, PrintWriter> inputs = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<String>> pending = new ConcurrentHashMap<>();
  private final Map<Expiry, Long> expiries = new ConcurrentHashMap<>();
  private final Queue<Call<Request, String>> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong position = new AtomicLong();
  private final AtomicInteger repeats = new AtomicInteger();
  private final AtomicInteger leader = new AtomicInteger();
  private volatile boolean isOver;

  private void start(int id) throws IOException {
    List<String> command = new ArrayList<>(ChildJvm.java(SeatsProcess.class.getName(), "64m"));
    command.addAll(
        List.of("" + id, String.join(",", founders), directory.resolve(prefix + id).toString()));
    Process process =
        new ProcessBuilder(command).redirectError(directory.resolve(id + ".log").toFile()).start();
    processes.put(id, process);
    inputs.put(id, new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8));
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try (var in = process.inputReader()) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
              received(id, line.split(" "));
            }
          } catch (IOException e) {
            // Killing a process closes its output.
          }
        });
  }

  private void received(int id, String[] words) {
    switch (words[0]) {
      case "answer" -> requireNonNull(pending.get(words[1])).complete(words[2]);
      case "expired" ->
          expiries.putIfAbsent(
              new Expiry(words[1], Long.parseLong(words[2])), position.incrementAndGet());
      case "leader" -> leader.updateAndGet(old -> words[1].equals("true") ? id : old);
      default -> {}
    }
  }

  /** Repeats a request on one node after another. The first answer counts. */
  private String call(Request request, Random random) {
    long invoked = position.incrementAndGet();
    var answer = new CompletableFuture<String>();
    pending.put("r" + invoked, answer);
    String line =
        "r%s %s %s %s".formatted(invoked, request.kind(), request.seat(), request.customer());
    for (int attempt = 0; !answer.isDone() && !processes.isEmpty(); attempt++) {
      repeats.addAndGet(Math.min(attempt, 1));
      requireNonNull(inputs.get(1 + random.nextInt(3))).println(line);
      // Some timeouts are so short that the first attempt is still running.
      answer
          .copy()
          .completeOnTimeout(
              "", 1 + random.nextInt(20 << Math.min(attempt, 5)), TimeUnit.MILLISECONDS)
          .join();
    }
    String result = answer.getNow("the test has ended");
    record(request, result, invoked, position.incrementAndGet());
    return result;
  }

  private void record(Request request, String result, long invoked, long completed) {
    history.add(new Call<>("client", request, Call.Outcome.OK, result, invoked, completed, 0, 0));
  }

  private void runClient(int number) {
    var random = new Random(number);
    for (int round = 0; !isOver; round++) {
      String seat = "s" + random.nextInt(SEATS);
      String customer = "c" + number + "-" + round;
      call(new Request("reserve", seat, customer), random);
      call(new Request(random.nextInt(20) == 0 ? "confirm" : "get", seat, customer), random);
      Await.pause(Duration.ofMillis(10));
    }
  }

  private long accepted(String kind) {
    return history.stream()
        .filter(call -> call.operation().kind().equals(kind) && "true".equals(call.result()))
        .count();
  }

  @Test
  void theHistoryIsLinearizableAndEachReservationExpiresOnce() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id);
    }
    List<Thread> clients =
        IntStream.range(0, 4).mapToObj(n -> Thread.startVirtualThread(() -> runClient(n))).toList();
    for (int kills = Soak.size(3, 30); kills > 0; kills--) {
      int calls = history.size();
      Await.until("the clients make progress", () -> history.size() > calls + 300);
      int victim =
          Await.value("a leader", () -> Optional.of(leader.getAndSet(0)).filter(id -> id > 0));
      requireNonNull(processes.get(victim)).destroyForcibly().waitFor();
      start(victim);
    }
    isOver = true;
    Await.until("the clients finish", () -> clients.stream().noneMatch(Thread::isAlive));
    long unconfirmed = accepted("reserve") - accepted("confirm");
    Await.until("all other reservations expire", () -> expiries.size() >= unconfirmed);
    var random = new Random(0);
    long taken =
        IntStream.range(0, SEATS)
            .filter(seat -> !call(new Request("get", "s" + seat, "-"), random).equals("free"))
            .count();

    assertThat(taken).isEqualTo(accepted("confirm"));
    assertThat(expiries).hasSize((int) unconfirmed).isNotEmpty();
    assertThat(repeats).hasPositiveValue();
    expiries.forEach(
        (expiry, seen) -> record(new Request("expire", expiry.seat(), ""), "true", 0, seen));
    Checker.of(new SeatModel()).assertLinearizable(List.copyOf(history));
    System.out.printf(
        "%s calls, %s repeats, %s expiries%n", history.size(), repeats, expiries.size());
  }

  private String ask(int node, String id, String request) {
    var answer = new CompletableFuture<String>();
    pending.put(id, answer);
    requireNonNull(inputs.get(node)).println(id + " " + request);
    return answer.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Test
  void eachReservationThatIsPendingInABackupExpiresOnceAtOtherAddresses() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id);
    }
    List<Thread> clients =
        IntStream.range(0, 4).mapToObj(n -> Thread.startVirtualThread(() -> runClient(n))).toList();
    Await.until("reservations expire under load", () -> expiries.size() > 10);
    assertThat(ask(1, "once", "reserve last ann")).isEqualTo("true");
    ask(2, "saving", "backup seats.backup");
    stop();
    Await.until("the clients finish", () -> clients.stream().noneMatch(Thread::isAlive));

    Path backup = directory.resolve("seats.backup");
    Seats saved = savedState(backup);
    List<String> unconfirmed = new ArrayList<>();
    for (var next = saved.nextTimer(); next.isPresent(); next = saved.nextTimer()) {
      unconfirmed.add(((Seats.Expire) next.get().command()).seat());
      saved.apply(next.get().command());
    }
    assertThat(unconfirmed).hasSizeGreaterThan(1);
    expiries.clear();
    prefix = "restored";
    var options = NodeOptions.of(2, addresses.subList(3, 6), directory.resolve(prefix + 2));
    founders = TypedNode.restore(Seats.class, backup, options);
    for (int id = 1; id <= 3; id++) {
      start(id);
    }

    Await.until("the pending reservations expire", () -> expiries.size() >= unconfirmed.size());
    assertThat(call(new Request("reserve", "next", "bob"), new Random(0))).isEqualTo("true");
    assertThat(ask(2, "once", "reserve last ann")).isEqualTo("true");
    unconfirmed.add("next");
    Await.until("a later reservation expires", () -> expiries.size() >= unconfirmed.size());
    assertThat(expiries.keySet())
        .map(Expiry::seat)
        .containsExactlyInAnyOrderElementsOf(unconfirmed);
    for (int id : List.of(1, 3)) {
      assertThat(ask(id, "free" + id, "get last")).as("the ID is known").isEqualTo("free");
      for (var sold : saved.customers.entrySet()) {
        assertThat(ask(id, "sold", "get " + sold.getKey())).isEqualTo(sold.getValue());
      }
    }
  }

  private static Seats savedState(Path backup) throws IOException {
    var replica = new Replica<>(MachineType.of(Seats.class), (step, state, outcome) -> {});
    try (var in = new GZIPInputStream(Files.newInputStream(backup))) {
      assertThat(in.readNBytes(9)).asString().isEqualTo("TRMTYPED\1");
      replica.restore(in);
    }
    return replica.query(state -> state);
  }

  @AfterEach
  void stop() throws InterruptedException {
    isOver = true;
    for (Process process : processes.values()) {
      process.destroyForcibly().waitFor();
    }
    processes.clear();
  }
}
