package dev.trimaran.cache.core.commands.geo;

import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSets;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The arguments of {@code GEOSEARCH}, {@code GEORADIUS} and their variants. */
final class SearchRequest {

  /** The syntax of a search command. */
  enum Form {
    RADIUS,
    RADIUS_BY_MEMBER,
    SEARCH,
    SEARCH_AND_STORE
  }

  private final Call call;
  private final Form form;
  private final boolean mayStore;

  /** The sorted set to search, or null if the key does not exist. */
  final @Nullable SortedSetValue set;

  private Point center = new Point(0, 0);
  private double halfWidth;
  private double halfHeight;

  /** The option that has specified the center, or an empty string. */
  private String origin = "";

  /** The option that has specified the shape, or an empty string. */
  private String shape = "";

  /** The length of the request's unit, in meters. */
  double unit = 1;

  boolean withDistance;
  boolean withHash;
  boolean withCoordinates;
  boolean any;

  /** 1 for ascending distances, -1 for descending distances, and 0 for any order. */
  int order;

  long count = Long.MAX_VALUE;
  private boolean hasCount;

  /** The argument index of the key that receives the result, or 0 if the result is the reply. */
  int destination;

  boolean storesDistance;

  /**
   * Parses a request.
   *
   * @param mayStore whether a radius search accepts {@code STORE} and {@code STOREDIST}
   */
  SearchRequest(Call call, Form form, boolean mayStore) {
    this.call = call;
    this.form = form;
    this.mayStore = mayStore;
    destination = form == Form.SEARCH_AND_STORE ? 1 : 0;
    set = SortedSets.find(call, destination + 1, Access.READ);
    int at =
        switch (form) {
          case RADIUS -> parseRadius(parseCenter(2));
          case RADIUS_BY_MEMBER -> set == null ? 5 : parseRadius(parseMember(2));
          case SEARCH, SEARCH_AND_STORE -> destination + 2;
        };
    while (at < call.count()) {
      at = parseOption(at);
    }
    check();
    if (hasCount && order == 0 && !any) {
      order = 1; // COUNT selects the nearest members.
    }
  }

  Area area() {
    return new Area(center, halfWidth * unit, halfHeight * unit, shape.equals("BYBOX"));
  }

  boolean isRadiusSearch() {
    return form == Form.RADIUS || form == Form.RADIUS_BY_MEMBER;
  }

  /** Parses one option. This method and the other parsers return the index of the next argument. */
  private int parseOption(int at) {
    String option = call.arguments().shortText(at).toUpperCase(Locale.ROOT);
    switch (option) {
      case "WITHDIST" -> withDistance = true;
      case "WITHHASH" -> withHash = true;
      case "WITHCOORD" -> withCoordinates = true;
      case "ANY" -> any = true;
      case "ASC" -> order = 1;
      case "DESC" -> order = -1;
      case "COUNT" -> {
        require(at + 1 < call.count());
        hasCount = true;
        count = call.integer(at + 1);
        if (count < 1) {
          throw new CommandException("ERR COUNT must be > 0");
        }
        return at + 2;
      }
      case "STORE", "STOREDIST" -> {
        storesDistance = option.equals("STOREDIST");
        if (form == Form.SEARCH_AND_STORE && storesDistance) {
          return at + 1;
        }
        require(mayStore && at + 1 < call.count());
        destination = at + 1;
        return at + 2;
      }
      default -> {
        require(!isRadiusSearch());
        return parseAreaOption(option, at + 1);
      }
    }
    return at + 1;
  }

  private int parseAreaOption(String option, int at) {
    int remaining = call.count() - at;
    switch (option) {
      case "FROMMEMBER", "FROMLONLAT" -> {
        boolean isMember = option.equals("FROMMEMBER");
        require(remaining >= (isMember ? 1 : 2) && (origin.isEmpty() || origin.equals(option)));
        origin = option;
        return isMember ? parseMember(at) : parseCenter(at);
      }
      case "BYRADIUS", "BYBOX" -> {
        boolean isBox = option.equals("BYBOX");
        require(remaining >= (isBox ? 3 : 2) && (shape.isEmpty() || shape.equals(option)));
        shape = option;
        return isBox ? parseBox(at) : parseRadius(at);
      }
      default -> throw CommandErrors.SYNTAX;
    }
  }

  private int parseCenter(int at) {
    center = Point.parse(call, at);
    return at + 2;
  }

  private int parseMember(int at) {
    if (set != null) {
      double score = set.score(new View().of(call.arguments(), at));
      if (Double.isNaN(score)) {
        throw new CommandException("ERR could not decode requested zset member");
      }
      center = Point.ofScore(score);
    }
    return at + 1;
  }

  private int parseRadius(int at) {
    halfWidth = call.number(at, new CommandException("ERR need numeric radius"));
    halfHeight = halfWidth;
    if (halfWidth < 0) {
      throw new CommandException("ERR radius cannot be negative");
    }
    unit = GeoText.unit(call, at + 1);
    return at + 2;
  }

  private int parseBox(int at) {
    halfWidth = call.number(at, new CommandException("ERR need numeric width")) / 2;
    halfHeight = call.number(at + 1, new CommandException("ERR need numeric height")) / 2;
    if (halfWidth < 0 || halfHeight < 0) {
      throw new CommandException("ERR height or width cannot be negative");
    }
    unit = GeoText.unit(call, at + 2);
    return at + 3;
  }

  private void check() {
    if (destination > 0 && (withDistance || withHash || withCoordinates)) {
      throw new CommandException(
          "ERR %s is not compatible with WITHDIST, WITHHASH and WITHCOORD options"
              .formatted(isRadiusSearch() ? "STORE option in GEORADIUS" : "GEOSEARCHSTORE"));
    }
    if (!isRadiusSearch() && (origin.isEmpty() || shape.isEmpty())) {
      throw new CommandException(
          "ERR exactly one of %s can be specified for %s"
              .formatted(
                  origin.isEmpty() ? "FROMMEMBER or FROMLONLAT" : "BYRADIUS and BYBOX",
                  call.arguments().shortText(0)));
    }
    if (any && !hasCount) {
      throw new CommandException("ERR the ANY argument requires COUNT argument");
    }
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw CommandErrors.SYNTAX;
    }
  }
}
