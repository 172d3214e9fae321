package dev.trimaran.events.node.api;

import static dev.trimaran.events.node.api.KurrentFixture.get;
import static dev.trimaran.events.node.api.KurrentFixture.numbers;

import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.ReadStreamOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new node and a KurrentDB Java client. */
abstract class KurrentCase {

  KurrentFixture fixture;
  KurrentDBClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture = new KurrentFixture(directory);
    client = fixture.client;
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  /** The numbers of all events of a stream. */
  final List<Integer> all(String stream) {
    return numbers(get(client.readStream(stream, ReadStreamOptions.get())).getEvents());
  }

  static List<Integer> range(int from, int until) {
    return IntStream.range(from, until).boxed().toList();
  }
}
