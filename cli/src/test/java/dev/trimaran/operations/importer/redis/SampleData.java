package dev.trimaran.operations.importer.redis;

import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.Random;

/** Writes data of every type and encoding, and changes it. */
final class SampleData {

  static final String LIBRARY =
      "#!lua name=greetings\nredis.register_function('greet', function() return 'hello' end)";

  private static final String YEAR_2100 = "4102444800000";
  private static final String LONG_TEXT = "compressible".repeat(1000);

  private SampleData() {}

  static void fill(Client client) {
    client.run("SET int 12345", "SET embstr text", "SET raw " + LONG_TEXT, "SETBIT bits 9999 1");
    client.call("SET", "binary \0\377\r\n", "\0\1\377");
    client.call("SET", "", "");
    client.run("SET volatile v PXAT " + YEAR_2100, "PFADD hll:sparse a b c");
    client.repeat(3000, "PFADD hll:dense #");
    client.run("RPUSH list:small a 1 -70000 9223372036854775807", "RPUSH list:plain " + LONG_TEXT);
    client.repeat(2000, "RPUSH list:large element#");
    client.run("SADD set:intset 1 -2 5000000000", "SADD set:small a b 3");
    client.repeat(600, "SADD set:large member#");
    client.run("ZADD zset:small 1 a 0.1 b inf c -inf d 1e300 e");
    client.repeat(200, "ZADD zset:large #.25 member#");
    client.run("HSET hash:small a 1 b text", "PEXPIREAT hash:small " + YEAR_2100);
    client.repeat(600, "HSET hash:large field# #");
    if (client.has("hpexpireat")) {
      client.run("HSET ttl:small a 1 b 2", "HPEXPIREAT ttl:small " + YEAR_2100 + " FIELDS 1 a");
      client.repeat(600, "HSET ttl:large field# #");
      client.repeat(10, "HPEXPIREAT ttl:large 410244480000# FIELDS 1 field#");
    }
    client.repeat(250, "XADD stream 1-1# field #");
    client.run(
        "XADD stream 2-1 other fields than before",
        "XDEL stream 1-15",
        "XGROUP CREATE stream workers 0",
        "XREADGROUP GROUP workers alice COUNT 3 STREAMS stream >",
        "XGROUP CREATECONSUMER stream workers idle",
        "XGROUP CREATE stream:empty group $ MKSTREAM",
        "SELECT 9",
        "SET int another-database",
        "SELECT 0");
    client.call("FUNCTION", "LOAD", LIBRARY);
  }

  /** Returns the generator for {@link #change}, and prints its seed. */
  static Random random() {
    System.out.println("replay the changes with -Dsim.seed=" + Seeds.first());
    return new Random(Seeds.first());
  }

  /** Makes one random change, in database 0 or 9. */
  static void change(Client client, Random random) {
    List<String> commands =
        List.of(
            "SET string:# ?",
            "SET string:# ? EX 100000",
            "SET string:# ? PX 1",
            "PERSIST string:#",
            "DEL string:# hash:# list:#",
            "HSET hash:# f? ?",
            "HINCRBY hash:large counter ?",
            "RPUSH list:# ?",
            "LPOP list:#",
            "SADD set:# ?",
            "ZINCRBY zset:# 0.5 m?",
            "MOVE string:# 3",
            "XADD stream * field ?",
            "SELECT 0",
            "SELECT 9");
    client.run(
        commands
            .get(random.nextInt(commands.size()))
            .replace("#", Integer.toString(random.nextInt(200)))
            .replace("?", Integer.toString(random.nextInt(1000))));
  }
}
