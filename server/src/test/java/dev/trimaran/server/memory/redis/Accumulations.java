package dev.trimaran.server.memory.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.server.memory.model.Recipe;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** The recipes in which many modest requests add up, or a small request expands. */
record Accumulations(int port) {

  /** This many items of {@link #ITEM} exceed the heap. */
  private static final int ITEMS = 400;

  private static final String ITEM = "x".repeat(600_000);

  private interface Requests {
    void send(Connection redis, int client) throws IOException;
  }

  private interface Item {
    String add(int number) throws IOException;
  }

  List<Recipe> recipes() {
    return List.of(
        recipe("copies in a transaction", Accumulations::copyInTransaction, "MULTI", "EXEC")
            .withClients(1),
        recipe("copies in a script", Accumulations::copyInScript, "EVAL").withClients(1),
        recipe("results of scripts", Accumulations::returnMuch, "EVAL_RO", "EVALSHA", "EVALSHA_RO"),
        recipe("loaded scripts", Accumulations::loadScripts, "SCRIPT|LOAD")
            .after(() -> call("SCRIPT FLUSH")),
        recipe(
                "functions",
                Accumulations::loadFunctions,
                "FUNCTION|LOAD",
                "FUNCTION|LIST",
                "FUNCTION|DUMP",
                "FCALL",
                "FCALL_RO")
            .withClients(1)
            .after(() -> call("FUNCTION FLUSH")),
        recipe(
            "compressed value",
            (redis, client) -> isRejected(redis.call("RESTORE tmp 0", compressed(0))),
            "RESTORE"),
        recipe(
            "compressed library",
            (redis, client) ->
                isRejected(redis.call("FUNCTION RESTORE", compressed(RdbOutput.LIBRARY))),
            "FUNCTION|RESTORE"),
        recipe(
            "selectors",
            (redis, client) ->
                isRejected(
                    redis.call(
                        Connection.request("ACL SETUSER many", 20_000, i -> List.of("(+@write)")))),
            "ACL|SETUSER"),
        recipe("leases of long keys", Accumulations::lease, "GETLEASE").withClients(1),
        recipe("renames to long keys", Accumulations::rename, "RENAME", "RENAMENX").withClients(1),
        recipe("denied logins", Accumulations::failLogins, "ACL|LOG").withClients(1),
        recipe(
                "sorted sets that have seen a long request",
                Accumulations::removeWithPadding,
                "ZREM")
            .withClients(1),
        recipe(
            "reload",
            (redis, client) ->
                assertThat(redis.call("DEBUG RELOAD")).matches("-OOM.+|-ERR.+cluster.*"),
            "DEBUG"),
        recipe(
                "snapshot",
                (redis, client) -> assertThat(redis.call("SAVE")).matches("OK|-ERR.+in progress"),
                "SAVE")
            .withClients(1),
        recipe("export", Accumulations::export, "SYNC"));
  }

  private Recipe recipe(String name, Requests requests, String... commands) {
    return Recipe.of(
            name,
            client -> {
              try (Connection redis = new Connection(port)) {
                requests.send(redis, client);
              }
            },
            Arrays.stream(commands).map(each -> "redis " + each).toArray(String[]::new))
        .withClients(Sequence.CLIENTS);
  }

  private void call(String request) throws IOException {
    try (Connection redis = new Connection(port)) {
      assertThat(redis.call(request)).isEqualTo("OK");
    }
  }

  private static void isRejected(String reply) {
    assertThat(reply).startsWith("-OOM");
  }

  /** Returns the number of items that were accepted. */
  private static int addUntilRejected(Item item) throws IOException {
    for (int i = 0; i < ITEMS; i++) {
      String reply = item.add(i);
      if (reply.startsWith("-")) {
        isRejected(reply);
        return i;
      }
    }
    throw new AssertionError("the node accepted more than its heap");
  }

  private static int deleteItems(Connection redis) throws IOException {
    return Integer.parseInt(redis.call(Connection.request("DEL", ITEMS, i -> List.of("tmp:" + i))));
  }

  private static void copyInTransaction(Connection redis, int client) throws IOException {
    redis.call("MULTI");
    for (int i = 0; i < ITEMS; i++) {
      redis.call("COPY fill:list tmp:" + i);
    }
    assertThat(redis.call("EXEC")).isEqualTo("*" + ITEMS);
    assertThat(deleteItems(redis)).isBetween(1, 10);
  }

  private static void copyInScript(Connection redis, int client) throws IOException {
    isRejected(
        redis.call(
            "EVAL",
            "for i = 0, 399 do redis.call('copy', KEYS[1], 'tmp:' .. i) end",
            1,
            "fill:list"));
    assertThat(deleteItems(redis)).isBetween(1, 10);
  }

  private static void returnMuch(Connection redis, int client) throws IOException {
    String script =
        "local s, t = redis.call('get', KEYS[1]), {} for i = 1, 20 do t[i] = s end return ";
    isRejected(redis.call("EVAL_RO", script + "cmsgpack.pack(t)", 1, "fill:string"));
    String digest = redis.call("SCRIPT LOAD", script + "t");
    isRejected(redis.call("EVALSHA", digest, 1, "fill:string"));
    isRejected(redis.call("EVALSHA_RO", digest, 1, "fill:string"));
  }

  private static void loadScripts(Connection redis, int client) throws IOException {
    addUntilRejected(i -> redis.call("SCRIPT LOAD", "--" + client + ITEM + i));
    assertThat(redis.call("EVAL", "return 1", 0)).isEqualTo("1");
  }

  private static void loadFunctions(Connection redis, int client) throws IOException {
    String library =
        "#!lua name=l%d\nlocal text = 'x' for i = 1, 13 do text = text .. text end"
            + " for i = 1, 100 do redis.register_function{function_name = 'f%<d_' .. i,"
            + " description = text,"
            + " callback = function(keys) return redis.call('lrange', keys[1], 0, -1) end,"
            + " flags = {'no-writes'}} end";
    int count = addUntilRejected(i -> redis.call("FUNCTION LOAD REPLACE", library.formatted(i)));
    assertThat(redis.call("FUNCTION LIST WITHCODE")).isEqualTo("*" + count);
    assertThat(redis.call("FUNCTION DUMP")).startsWith("$");
    assertThat(redis.call("FCALL f0_1 1 fill:list")).matches("\\*8000|-OOM.+");
    assertThat(redis.call("FCALL_RO f0_1 1 fill:list")).matches("\\*8000|-OOM.+");
  }

  /** Returns a payload of 3 MB with an LZF string of 264 MB. */
  private static Object compressed(int type) {
    int repetitions = 1_000_000;
    ByteArrayOutputStream lzf = new ByteArrayOutputStream();
    lzf.writeBytes(new byte[] {0, 'x'});
    byte[] repetition = {(byte) 0xE0, (byte) 0xFF, 0};
    for (int i = 0; i < repetitions; i++) {
      lzf.writeBytes(repetition);
    }
    return new RdbOutput()
        .type(type)
        .raw(new byte[] {(byte) 0xC3}, 1)
        .length(lzf.size())
        .length(1 + 264 * repetitions)
        .raw(lzf.toByteArray(), lzf.size())
        .finish();
  }

  private static void lease(Connection redis, int client) throws IOException {
    int count = addUntilRejected(i -> redis.call("GETLEASE", i + ITEM, 3_600_000));
    assertThat(count).isPositive();
    for (int i = 0; i < count; i++) {
      assertThat(redis.call("DEL", i + ITEM)).isEqualTo("0");
    }
  }

  private static void rename(Connection redis, int client) throws IOException {
    redis.succeed(Connection.request("MSET", ITEMS, i -> List.of("tmp:" + i, i)));
    int count =
        addUntilRejected(i -> redis.call(i % 2 == 0 ? "RENAME" : "RENAMENX", "tmp:" + i, i + ITEM));
    for (int i = 0; i < count; i++) {
      assertThat(redis.call("DEL", i + ITEM)).isEqualTo("1");
    }
    assertThat(deleteItems(redis)).isEqualTo(ITEMS - count);
  }

  private static void failLogins(Connection redis, int client) throws IOException {
    for (int i = 0; i < 128; i++) {
      assertThat(redis.call("AUTH", i + ITEM, "password")).startsWith("-WRONGPASS");
    }
    assertThat(redis.call("ACL LOG 128")).isEqualTo("*128");
    assertThat(redis.call("ACL LOG RESET")).isEqualTo("OK");
  }

  /** No sorted set may keep the buffer of the last request that changed it. */
  private static void removeWithPadding(Connection redis, int client) throws IOException {
    String padding = ITEM.repeat(4);
    for (int i = 0; i < 40; i++) {
      assertThat(redis.call("ZADD tmp:" + i + " 1 a 2 b")).isEqualTo("2");
      assertThat(redis.call("ZREM tmp:" + i, "a", padding)).isEqualTo("1");
    }
    deleteItems(redis);
  }

  private static void export(Connection redis, int client) throws IOException {
    redis.call("REPLCONF RDB-ONLY 1");
    assertThat(redis.call("SYNC")).matches("-OOM.+|-ERR.+export.+");
  }
}
