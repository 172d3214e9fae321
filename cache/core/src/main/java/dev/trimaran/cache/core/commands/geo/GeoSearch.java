package dev.trimaran.cache.core.commands.geo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSets;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.Bound;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the members in an area, and returns or stores them. */
final class GeoSearch {

  /** A member in the area, with its distance from the center in the request's unit. */
  private record Match(byte[] member, double score, double distance) {}

  private static final byte[] DEL = "DEL".getBytes(US_ASCII);

  private final ValueLimits limits;

  GeoSearch(ValueLimits limits) {
    this.limits = limits;
  }

  /** Returns the handler of a command. */
  Handler handler(SearchRequest.Form form, boolean mayStore) {
    return call -> {
      SearchRequest request = new SearchRequest(call, form, mayStore);
      List<Match> matches = request.set == null ? List.of() : find(request.set.members(), request);
      if (request.destination == 0) {
        reply(call.reply(), request, matches);
      } else {
        store(call, request, matches);
      }
    };
  }

  private static List<Match> find(RankedMembers members, SearchRequest request) {
    Area area = request.area();
    long limit = request.any ? request.count : Long.MAX_VALUE;
    List<Match> matches = new ArrayList<>();
    View member = new View();
    for (Cell cell : area.cells()) {
      int first = members.countBefore(new Bound().beforeScore((double) cell.firstScore()));
      int end = members.countBefore(new Bound().beforeScore((double) cell.endScore()));
      if (first == end) {
        continue;
      }
      RankedMembers.Cursor cursor = members.ascending(first);
      for (int i = first; i < end && matches.size() < limit && cursor.next(member); i++) {
        double meters = area.distanceIfInside(Point.ofScore(cursor.score()));
        if (meters >= 0) {
          matches.add(new Match(member.copy(), cursor.score(), meters / request.unit));
        }
      }
    }
    if (request.order != 0) {
      matches.sort(Comparator.comparingDouble(match -> request.order * match.distance()));
    }
    return matches.subList(0, (int) Math.min(matches.size(), request.count));
  }

  private static void reply(Reply reply, SearchRequest request, List<Match> matches) {
    int extras =
        (request.withDistance ? 1 : 0)
            + (request.withHash ? 1 : 0)
            + (request.withCoordinates ? 1 : 0);
    reply.array(matches.size());
    for (Match match : matches) {
      if (extras > 0) {
        reply.array(1 + extras);
      }
      reply.bulk(match.member());
      if (request.withDistance) {
        GeoText.writeDistance(reply, match.distance());
      }
      if (request.withHash) {
        reply.integer((long) match.score());
      }
      if (request.withCoordinates) {
        GeoText.writePoint(reply, Point.ofScore(match.score()));
      }
    }
  }

  private void store(Call call, SearchRequest request, List<Match> matches) {
    SortedSetValue result = SortedSets.empty(call);
    View member = new View();
    for (Match match : matches) {
      result.put(
          member.of(match.member()),
          request.storesDistance ? match.distance() : match.score(),
          limits);
    }
    long changesBefore = call.dirty();
    String event = request.isRadiusSearch() ? "georadiusstore" : "geosearchstore";
    SortedSets.replace(call, request.destination, result, event);
    if (call.dirty() > changesBefore) {
      call.journal(Arguments.of(DEL, call.arguments().copy(request.destination)));
      JournaledMembers journaled = new JournaledMembers(call, request.destination);
      result.members().forEach(journaled::add);
      journaled.flush();
    }
    call.reply().integer(matches.size());
  }
}
