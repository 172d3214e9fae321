package dev.trimaran.server.dashboard;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The dashboard's API routes. The server accepts no other route, so that tests can list them. */
public final class RouteTable {

  /** These routes may use the node's reserve, so that a full node can be inspected and emptied. */
  static final Set<String> ESSENTIAL =
      Set.of(
          "GET /api/members",
          "GET /api/node",
          "GET /api/feed",
          "POST /api/links",
          "POST /api/disk",
          "POST /api/fault",
          "POST /api/data/key/delete",
          "POST /api/data/entry/delete",
          "POST /api/data/stream/delete");

  private static final Set<String> ORDINARY =
      Set.of(
          "GET /api/trace",
          "GET /api/data/keys",
          "GET /api/data/key",
          "POST /api/data/key",
          "GET /api/ring",
          "GET /api/data/entries",
          "GET /api/data/entry",
          "POST /api/data/entry",
          "POST /api/data/entry/expire",
          "GET /api/events",
          "POST /api/events",
          "POST /api/replay",
          "GET /api/data/events",
          "GET /api/data/event",
          "GET /api/data/streams",
          "GET /api/data/stream");

  private RouteTable() {}

  /** Returns the method and path of each route. */
  public static List<String> all() {
    return Stream.concat(ESSENTIAL.stream(), ORDINARY.stream()).toList();
  }
}
