package dev.trimaran.cache.core.commands.geo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.sortedset.SortedSetValue;
import dev.trimaran.cache.core.commands.sortedset.SortedSets;
import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.Handler;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.core.store.ranked.Bound;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.ArrayList;
import java.util.List;

/** Finds the members in an area, and returns or stores them. */
final class GeoSearch {

  /** A member in the area, with its distance from the center in the request's unit. */
  private record Match(View member, double score, double distance) {}

  private static final byte[] DEL = "DEL".getBytes(US_ASCII);

  /** The memory of a match, its view and its slots in the list. The member is not copied. */
  private static final int MATCH_BYTES = 76;

  /** How many matches beyond twice the {@code COUNT} are collected before some are discarded. */
  private static final int SPARE_MATCHES = 1024;

  private final ValueLimits limits;

  GeoSearch(ValueLimits limits) {
    this.limits = limits;
  }

  /** Returns the handler of a command. */
  Handler handler(SearchRequest.Form form, boolean mayStore) {
    return call -> {
      SearchRequest request = new SearchRequest(call, form, mayStore);
      List<Match> matches =
          request.set == null ? List.of() : find(request.set.members(), request, call.memory());
      if (request.destination == 0) {
        reply(call.reply(), request, matches);
      } else {
        store(call, request, matches);
      }
    };
  }

  private static List<Match> find(
      RankedMembers members, SearchRequest request, CommandMemory memory) {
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
          memory.resizeResult((long) MATCH_BYTES * matches.size());
          matches.add(new Match(new View().of(member), cursor.score(), meters / request.unit));
          if ((matches.size() - SPARE_MATCHES) / 2 > request.count) {
            keepBest(matches, request);
          }
        }
      }
    }
    keepBest(matches, request);
    memory.resizeResult(0);
    memory.reserve((long) MATCH_BYTES * matches.size());
    return matches;
  }

  private static void keepBest(List<Match> matches, SearchRequest request) {
    if (request.order != 0) {
      matches.sort((one, other) ->
          Double.compare(request.order * one.distance(), request.order * other.distance()));
    }
    matches.subList((int) Math.min(matches.size(), request.count), matches.size()).clear();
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
      reply.bulk(match.member().array(), match.member().offset(), match.member().length());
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
    for (Match match : matches) {
      call.memory().reserveJournal((long) JournaledMembers.SCORE_BYTES + match.member().length());
      call.memory().resizeResult(result.bytesWith(match.member()));
      result.put(match.member(), request.storesDistance ? match.distance() : match.score(), limits);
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
