package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A single Kafka broker that is also the controller. It has one topic with one partition, and syncs
 * each message to disk before acknowledging it ({@code flush.messages=1}). The other systems check
 * a stream's expected revision on each append. Kafka cannot do so, and therefore does less work.
 * All writers share one producer, which batches their messages.
 */
final class KafkaSystem implements EventSystem {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final String TOPIC = "events";

  private final ServerGroup group;
  private final Path jars;
  private final int dataBytes;
  private int port;
  private @Nullable ClassLoader client;

  KafkaSystem(ServerGroup group, Path jars, int dataBytes) {
    this.group = group;
    this.jars = jars;
    this.dataBytes = dataBytes;
  }

  static String version(Path jars) throws IOException {
    return Executables.jarVersion(
        jars,
        "kafka_",
        "download it with ./build -q -f testing/benchmarks/kafka/pom.xml package, or specify --kafka DIR");
  }

  @Override
  public void start() throws IOException, InterruptedException {
    List<Integer> ports = FreePorts.pick(2);
    port = ports.getFirst();
    int controller = ports.getLast();
    Path settings = group.directory().resolve("server.properties");
    Files.writeString(settings, settings(controller));
    Program jvm = Program.of("kafka", List.of(Executables.java(), "-Xmx1g", "-cp", jars + "/*"));
    group.run(
        jvm.with("kafka.tools.StorageTool", "format", "--standalone")
            .with("-t", "MkU3OEVBNTcwNTJENDM2Qg", "-c", settings.toString()),
        START_TIMEOUT);
    group.server("server").start(jvm.with("kafka.Kafka", settings.toString()));
    group.await("Kafka accepts a message", START_TIMEOUT, this::acceptsMessage);
  }

  private String settings(int controller) {
    return String.format(
        Locale.ROOT,
        """
        process.roles=broker,controller
        node.id=1
        listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
        advertised.listeners=PLAINTEXT://127.0.0.1:%d
        controller.listener.names=CONTROLLER
        controller.quorum.bootstrap.servers=127.0.0.1:%d
        log.dirs=%s
        num.partitions=1
        offsets.topic.replication.factor=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        log.flush.interval.messages=1
        auto.create.topics.enable=true
        """,
        port,
        controller,
        port,
        controller,
        group.directory().resolve("data"));
  }

  private boolean acceptsMessage() throws IOException, InterruptedException {
    try (KafkaProducer producer = producer()) {
      producer.send(TOPIC, new byte[1]).get(5, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }

  private KafkaProducer producer() throws IOException {
    if (client == null) {
      client = KafkaProducer.loader(jars);
    }
    return new KafkaProducer(client, "127.0.0.1:" + port);
  }

  @Override
  public boolean supports(EventRow row) {
    return row.kind() == EventRow.Kind.APPEND;
  }

  @Override
  public LoadResult run(EventRow row, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    try (KafkaProducer producer = producer()) {
      List<ClosedLoop.Call> calls = new ArrayList<>();
      for (int client = 0; client < row.clients(); client++) {
        calls.add(() -> append(producer, row.events()));
      }
      return new ClosedLoop().run(calls, ramp, window, probe);
    }
  }

  private boolean append(KafkaProducer producer, int events)
      throws ExecutionException, InterruptedException {
    List<Future<?>> sent = new ArrayList<>(events);
    for (int i = 0; i < events; i++) {
      sent.add(producer.send(TOPIC, new byte[dataBytes]));
    }
    for (Future<?> one : sent) {
      one.get();
    }
    return true;
  }
}
