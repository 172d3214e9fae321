package dev.trimaran.admin.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.transport.ClientConfigs;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** The demo's workload for the cache. After an error, the workload connects to the next node. */
final class DemoCache implements RecordedLoad.Target {

  private static final int TIMEOUT_MS = 2_000;
  private static final int BATCH_SIZE = 1_000;

  private final List<String> endpoints;
  private final Credentials credentials;
  private int node;
  private @Nullable Connection client;

  DemoCache(List<String> endpoints, Credentials credentials) {
    this.credentials = credentials;
    this.endpoints = endpoints;
  }

  private Connection connect() {
    return new Connection(
        HostAndPort.from(endpoints.get(node++ % endpoints.size())),
        ClientConfigs.jedis(credentials).timeoutMillis(TIMEOUT_MS).build());
  }

  private synchronized Object send(Protocol.Command command, String... words) {
    Connection open = client == null ? connect() : client;
    // Keep the connection only if the command succeeds. After an error, a late reply could be
    // mistaken for the reply to the next command.
    client = null;
    try {
      open.sendCommand(command, words);
      Object reply = open.getOne();
      client = open;
      return reply;
    } catch (JedisException e) {
      open.close();
      throw e;
    }
  }

  /**
   * Writes a key. Also causes some cache misses and updates one hot key, so that the dashboard has
   * data to show.
   */
  @Override
  public void write(int number) {
    int other = ThreadLocalRandom.current().nextInt(number + number / 8 + 1);
    send(Protocol.Command.GET, "demo:" + other);
    send(Protocol.Command.ZINCRBY, "demo:ranking", "1", "player-" + other % 500);
    send(Protocol.Command.SET, "demo:" + number, Integer.toString(number));
  }

  @Override
  public BitSet read(int from, int end) {
    BitSet found = new BitSet();
    for (int first = from; first < end; first += BATCH_SIZE) {
      String[] keys =
          IntStream.range(first, Math.min(end, first + BATCH_SIZE))
              .mapToObj(i -> "demo:" + i)
              .toArray(String[]::new);
      List<?> values = (List<?>) send(Protocol.Command.MGET, keys);
      for (int i = 0; i < keys.length; i++) {
        byte[] wanted = Integer.toString(first + i).getBytes(UTF_8);
        found.set(first + i, Arrays.equals(wanted, (byte[]) values.get(i)));
      }
    }
    return found;
  }
}
