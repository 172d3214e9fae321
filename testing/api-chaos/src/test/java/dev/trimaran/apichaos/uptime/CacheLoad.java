package dev.trimaran.apichaos.uptime;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.resp.ErrorReply;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;

/** The requests of Redis clients, including clients that disconnect in the middle of their work. */
record CacheLoad(Target target) implements Workload {
  /** The key of a command contains {@code {#}}, in which the ID replaces the number sign. */
  private static final String COMMANDS =
      """
      CLIENT SETNAME client-#
      SET expiring{#} value PX 100
      SET string{#} value
      GET string{#}
      HSET hash{#} field value
      HPEXPIRE hash{#} 100 FIELDS 1 field
      RPUSH list{#} first second
      BLPOP list{#} 1
      SADD set{#} member
      ZADD sorted{#} 1 member
      XADD stream{#} * field value
      XGROUP CREATE stream{#} group 0
      XREADGROUP GROUP group consumer-# STREAMS stream{#} >
      EVAL return(redis.call('GET',KEYS[1])) 1 string{#}
      SCRIPT LOAD return(#)
      SCRIPT FLUSH
      MULTI
      INCR counter{#}
      EXEC
      PUBLISH channel-# message
      SCAN 0
      INFO everything
      ACL SETUSER user-# on nopass
      ACL DELUSER user-#
      DEL string{#} list{#} set{#} sorted{#} stream{#} counter{#}
      WATCH watched{#}
      MULTI
      SET watched{#} value
      """;

  @Override
  public void run(long id) throws IOException {
    try (RespClient subscriber = connect(Port.CACHE);
        RespClient blocked = connect(Port.CACHE);
        RespClient client = connect(Port.CACHE);
        RespClient sharded = connect(Port.CACHE_CLUSTER)) {
      subscriber.call("SUBSCRIBE", "channel-" + id);
      subscriber.call("PSUBSCRIBE", "pattern-" + id + "*");
      blocked.send("BLPOP", "empty-" + id, "0");
      for (String command : COMMANDS.replace("#", Long.toString(id)).lines().toList()) {
        client.call(command.split(" ", -1));
      }
      sharded.call("CLUSTER", "SLOTS");
      try {
        sharded.call("SET", "sharded-" + id, "value", "PX", "100");
      } catch (ErrorReply e) {
        if (!e.text().startsWith("MOVED ")) {
          throw e;
        }
      }
    }
  }

  private RespClient connect(Port port) throws IOException {
    var address = new InetSocketAddress(Target.HOST, target.port(port));
    if (!target.isSecure()) {
      return new RespClient(address);
    }
    var client = new RespClient(address, target.tls().orElseThrow().loaded());
    try {
      client.call("AUTH", Target.PASSWORD);
      return client;
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }
}
