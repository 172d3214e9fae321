package dev.trimaran.server.memory;

import dev.trimaran.server.memory.clients.ClientsBook;
import dev.trimaran.server.memory.etcd.EtcdBook;
import dev.trimaran.server.memory.eventdata.EventDataBook;
import dev.trimaran.server.memory.events.EventsBook;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.server.memory.ports.PortsBook;
import dev.trimaran.server.memory.redis.RedisBook;
import dev.trimaran.server.memory.web.DashboardBook;
import dev.trimaran.server.memory.web.GatewayBook;
import java.util.LinkedHashMap;
import java.util.Map;

/** The recipe books of all protocols. */
final class Books {

  private Books() {}

  static Map<String, RecipeBook> open(Target target) {
    Map<String, RecipeBook> books = new LinkedHashMap<>();
    books.put("redis", new RedisBook(target));

    books.put("redis-clients", new ClientsBook(target));

    books.put("etcd", new EtcdBook(target));

    books.put("ports", new PortsBook(target));

    books.put("gateway", new GatewayBook(target));
    books.put("dashboard", new DashboardBook(target));

    books.put("events", new EventsBook(target));

    books.put("event-data", new EventDataBook(target));

    books.put("ordinary", new OrdinaryWork(target));

    return books;
  }
}
