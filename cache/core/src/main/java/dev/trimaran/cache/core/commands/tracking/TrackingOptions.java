package dev.trimaran.cache.core.commands.tracking;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.session.Sessions;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of {@code CLIENT TRACKING}.
 *
 * @param redirect the ID of the client that receives the messages, or 0 for the tracking client
 *     itself
 * @param broadcast whether the client receives messages for all keys with given prefixes instead of
 *     the keys that it has read
 * @param optIn whether only reads after {@code CLIENT CACHING YES} are tracked
 * @param optOut whether reads after {@code CLIENT CACHING NO} are excluded from tracking
 * @param noLoop whether messages for the client's own changes are suppressed
 * @param prefixes the prefixes, in the order given
 */
record TrackingOptions(
    long redirect,
    boolean broadcast,
    boolean optIn,
    boolean optOut,
    boolean noLoop,
    List<Name> prefixes) {

  static final TrackingOptions NONE = new TrackingOptions(0, false, false, false, false, List.of());

  private static final Word REDIRECT = Word.of("REDIRECT");
  private static final Word BCAST = Word.of("BCAST");
  private static final Word OPTIN = Word.of("OPTIN");
  private static final Word OPTOUT = Word.of("OPTOUT");
  private static final Word NOLOOP = Word.of("NOLOOP");
  private static final Word PREFIX = Word.of("PREFIX");
  private static final CommandException TWO_REDIRECTIONS =
      new CommandException("ERR A client can only redirect to a single other client");
  private static final CommandException NO_CLIENT =
      new CommandException("ERR The client ID you want redirect to does not exist");
  private static final CommandException NO_BCAST =
      new CommandException("ERR PREFIX option requires BCAST mode to be enabled");
  private static final CommandException SWITCHES_BCAST =
      new CommandException(
          "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and"
              + " then re-enabling it with a different mode.");
  private static final CommandException OPT_WITH_BCAST =
      new CommandException("ERR OPTIN and OPTOUT are not compatible with BCAST");
  private static final CommandException BOTH_OPTS =
      new CommandException("ERR You can't specify both OPTIN mode and OPTOUT mode");
  private static final CommandException SWITCHES_OPT =
      new CommandException(
          "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and"
              + " then re-enabling it with a different mode.");

  /** Parses the options of a request, starting at argument 3. */
  static TrackingOptions of(Call call, Sessions sessions) {
    long redirect = 0;
    boolean broadcast = false;
    boolean optIn = false;
    boolean optOut = false;
    boolean noLoop = false;
    List<Name> prefixes = new ArrayList<>();
    for (int i = 3; i < call.count(); i++) {
      boolean hasValue = i + 1 < call.count();
      if (call.arguments().is(i, REDIRECT) && hasValue) {
        redirect = redirection(call, ++i, redirect, sessions);
      } else if (call.arguments().is(i, PREFIX) && hasValue) {
        prefixes.add(Name.of(call.arguments(), ++i));
      } else if (call.arguments().is(i, BCAST)) {
        broadcast = true;
      } else if (call.arguments().is(i, OPTIN)) {
        optIn = true;
      } else if (call.arguments().is(i, OPTOUT)) {
        optOut = true;
      } else if (call.arguments().is(i, NOLOOP)) {
        noLoop = true;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    return new TrackingOptions(redirect, broadcast, optIn, optOut, noLoop, prefixes);
  }

  private static long redirection(Call call, int index, long before, Sessions sessions) {
    if (before != 0) {
      throw TWO_REDIRECTIONS;
    }
    long id = call.integer(index);
    if (sessions.byId(id) == null) {
      throw NO_CLIENT;
    }
    return id;
  }

  /**
   * Rejects options that conflict with each other or with the client's current mode. The checks are
   * made in the same order as in Redis.
   */
  void check(ClientTracking tracker) {
    TrackingOptions current = tracker.options;
    if (!broadcast && !prefixes.isEmpty()) {
      throw NO_BCAST;
    }
    if (tracker.on && current.broadcast != broadcast) {
      throw SWITCHES_BCAST;
    }
    if (broadcast && (optIn || optOut)) {
      throw OPT_WITH_BCAST;
    }
    if (optIn && optOut) {
      throw BOTH_OPTS;
    }
    if (tracker.on && ((optIn && current.optOut) || (optOut && current.optIn))) {
      throw SWITCHES_OPT;
    }
    if (broadcast) {
      checkPrefixes(tracker);
    }
  }

  private void checkPrefixes(ClientTracking tracker) {
    for (int i = 0; i < prefixes.size(); i++) {
      Name one = prefixes.get(i);
      for (Name other : tracker.prefixes) {
        rejectOverlap(one, "an existing", other);
      }
      for (Name other : prefixes.subList(i + 1, prefixes.size())) {
        rejectOverlap(one, "another provided", other);
      }
    }
  }

  private static void rejectOverlap(Name one, String description, Name other) {
    if (one.startsWith(other) || other.startsWith(one)) {
      throw new CommandException(
          "ERR Prefix '%s' overlaps with %s prefix '%s'. Prefixes for a single client must not"
                  .formatted(one.text(), description, other.text())
              + " overlap.");
    }
  }
}
