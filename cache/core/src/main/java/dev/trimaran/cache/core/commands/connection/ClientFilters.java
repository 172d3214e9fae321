package dev.trimaran.cache.core.commands.connection;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.session.Sessions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** {@code CLIENT LIST} and {@code CLIENT KILL}, with the filters that select clients. */
final class ClientFilters {

  private static final Word TYPE = Word.of("TYPE");
  private static final Word ID = Word.of("ID");
  private static final CommandException INVALID_ID = new CommandException("ERR Invalid client ID");

  private final Sessions sessions;
  private final Clients clients;

  ClientFilters(Sessions sessions, Clients clients) {
    this.sessions = sessions;
    this.clients = clients;
  }

  void list(Call call) {
    List<Session> listed = sessions.all();
    if (call.count() == 4 && call.arguments().is(2, TYPE)) {
      listed.removeIf(ofType(call.arguments().text(3)).negate());
    } else if (call.count() > 3 && call.arguments().is(2, ID)) {
      listed = byIds(call);
    } else if (call.count() != 2) {
      throw CommandErrors.SYNTAX;
    }
    Reply reply = call.reply();
    int mark = reply.length();
    for (int i = 0; i < listed.size() && !reply.hasOverflowed(); i++) {
      reply.raw((ClientLine.of(listed.get(i), call.now()) + "\n").getBytes(StandardCharsets.UTF_8));
    }
    reply.verbatimFrom(mark);
  }

  /** Returns the sessions in the order of the ID arguments, including duplicates. */
  private List<Session> byIds(Call call) {
    List<Session> result = new ArrayList<>();
    for (int i = 3; i < call.count(); i++) {
      Session session = sessions.byId(call.integer(i, INVALID_ID));
      if (session != null) {
        result.add(session);
      }
    }
    return result;
  }

  private static Predicate<Session> ofType(String type) {
    return switch (type.toLowerCase(Locale.ROOT)) {
      case "normal" -> session -> !session.isSubscribed();
      case "pubsub" -> Session::isSubscribed;
      case "master", "replica", "slave" -> _ -> false;
      default -> throw new CommandException("ERR Unknown client type '" + type + "'");
    };
  }

  void kill(Call call) {
    if (call.count() == 3) {
      killAddress(call);
      return;
    }
    if (call.count() % 2 != 0) {
      throw CommandErrors.SYNTAX;
    }
    boolean skipMe = true;
    // A chain of Predicate.and would overflow the stack for a request with many filters.
    List<Session> killed = sessions.all();
    for (int i = 2; i < call.count(); i += 2) {
      String value = call.arguments().text(i + 1);
      String option = call.arguments().text(i).toLowerCase(Locale.ROOT);
      if (option.equals("skipme")) {
        skipMe = parseYesNo(value);
      } else {
        killed.removeIf(filter(call, option, i + 1).negate());
      }
    }
    if (skipMe) {
      killed.removeIf(session -> session.id() == call.session().id());
    }
    call.reply().integer(killed.size());
    killed.forEach(Session::close);
  }

  private static boolean parseYesNo(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "yes" -> true;
      case "no" -> false;
      default -> throw CommandErrors.SYNTAX;
    };
  }

  private Predicate<Session> filter(Call call, String option, int index) {
    String value = call.arguments().text(index);
    return switch (option) {
      case "id" -> {
        long id =
            call.integer(index, new CommandException("ERR client-id should be greater than 0"));
        if (id < 1) {
          throw new CommandException("ERR client-id should be greater than 0");
        }
        yield session -> session.id() == id;
      }
      case "maxage" -> {
        long seconds =
            call.integer(
                index, new CommandException("ERR maxage is not an integer or out of range"));
        if (seconds < 1) {
          throw new CommandException("ERR maxage should be greater than 0");
        }
        yield session -> (call.now() - session.connectedAtMs()) / 1000 >= seconds;
      }
      case "type" -> ofType(value);
      case "addr" -> session -> session.outbox().remoteAddress().equals(value);
      case "laddr" -> session -> session.outbox().localAddress().equals(value);
      case "user" -> {
        if (!clients.hasUser(value)) {
          throw new CommandException("ERR No such user '" + value + "'");
        }
        yield session -> session.authenticated() && session.identity().name().equals(value);
      }
      default -> throw CommandErrors.SYNTAX;
    };
  }

  private void killAddress(Call call) {
    String address = call.arguments().text(2);
    for (Session session : sessions.all()) {
      if (session.outbox().remoteAddress().equals(address)) {
        call.reply().ok();
        session.close();
        return;
      }
    }
    throw new CommandException("ERR No such client");
  }
}
