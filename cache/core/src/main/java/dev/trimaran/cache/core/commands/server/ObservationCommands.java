package dev.trimaran.cache.core.commands.server;

import static dev.trimaran.cache.core.commands.spec.Flag.ADMIN;
import static dev.trimaran.cache.core.commands.spec.Flag.LOADING;
import static dev.trimaran.cache.core.commands.spec.Flag.NOSCRIPT;
import static dev.trimaran.cache.core.commands.spec.Flag.STALE;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandStats;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Implements {@code SLOWLOG}, {@code LATENCY} and {@code MONITOR}. */
public final class ObservationCommands {

  private static final CommandException FORBIDDEN_IN_TRANSACTION =
      new CommandException("ERR MONITOR isn't allowed for DENY BLOCKING client");
  private static final CommandException BAD_COUNT =
      new CommandException("ERR count should be greater than or equal to -1");
  private final CommandTable table;
  private final Slowlog slowlog;
  private final Latencies latencies;

  private ObservationCommands(CommandTable table, Slowlog slowlog, Latencies latencies) {
    this.table = table;
    this.slowlog = slowlog;
    this.latencies = latencies;
  }

  public static void register(
      CommandTable table, Slowlog slowlog, Latencies latencies, Monitors monitors) {
    ObservationCommands commands = new ObservationCommands(table, slowlog, latencies);
    commands.slowlog();
    commands.latency();
    table.add(
        ServerCommands.spec("monitor", 1, "1.0.0", ADMIN, NOSCRIPT, LOADING, STALE)
            .docs("Sends this client a copy of every request that the server processes.", "")
            .build(call -> {
              if (!call.mayBlock()) {
                throw FORBIDDEN_IN_TRANSACTION;
              }
              // Like Redis, do not reply to a repeated MONITOR.
              if (!call.session().isMonitoring()) {
                monitors.add(call.session());
                call.session().outbox().listening(true);
                call.reply().ok();
              }
            }));
  }

  private static CommandSpec.Builder sub(String name, int arity) {
    return ServerCommands.spec(name, arity, "2.2.12", ADMIN, LOADING, STALE);
  }

  private void slowlog() {
    table.add(
        ServerCommands.spec("slowlog", -2, "2.2.12")
            .docs("Inspects the log of slow requests.", "")
            .with(
                sub("slowlog|get", -2)
                    .docs("Returns the most recent slow log entries.", "[count]")
                    .build(this::slowlogGet))
            .with(
                sub("slowlog|len", 2)
                    .docs("Returns the number of slow log entries.", "")
                    .build(call -> call.reply().integer(slowlog.size())))
            .with(
                sub("slowlog|reset", 2)
                    .docs("Clears the slow log.", "")
                    .build(call -> {
                      slowlog.clear();
                      call.reply().ok();
                    }))
            .container());
  }

  private void slowlogGet(Call call) {
    long count = call.count() == 2 ? 10 : call.integer(2, BAD_COUNT);
    if (call.count() > 3 || count < -1) {
      throw BAD_COUNT;
    }
    slowlog.write(call.reply(), count < 0 ? Integer.MAX_VALUE : count);
  }

  private void latency() {
    table.add(
        ServerCommands.spec("latency", -2, "2.8.13")
            .docs("Inspects the latency monitor.", "")
            .with(
                sub("latency|latest", 2)
                    .docs("Returns the latest latency spike of each event.", "")
                    .build(this::latest))
            .with(
                sub("latency|history", 3)
                    .docs("Returns the latency spikes of an event.", "event")
                    .build(this::history))
            .with(
                sub("latency|reset", -2)
                    .docs(
                        "Clears the latency spikes of the given events, or of all events.",
                        "[event [event ...]]")
                    .build(this::reset))
            .with(
                sub("latency|histogram", -2)
                    .docs("Returns latency histograms for commands.", "[command [command ...]]")
                    .build(this::histogram))
            .with(
                sub("latency|graph", 3)
                    .docs("Draws a graph of the latency spikes of an event.", "event")
                    .build(this::graph))
            .with(
                sub("latency|doctor", 2)
                    .docs("Summarizes the recorded latency spikes.", "")
                    .build(this::doctor))
            .container());
  }

  private void latest(Call call) {
    Reply reply = call.reply();
    reply.array(latencies.all().size());
    latencies
        .all()
        .forEach((event, history) -> {
          reply.array(4);
          reply.bulk(event);
          reply.integer(history.samples.getLast().atSeconds());
          reply.integer(history.samples.getLast().ms());
          reply.integer(history.maxMs);
        });
  }

  private void history(Call call) {
    Latencies.History history = latencies.all().get(call.arguments().text(2));
    Reply reply = call.reply();
    reply.array(history == null ? 0 : history.samples.size());
    if (history != null) {
      history.samples.forEach(sample -> {
        reply.array(2);
        reply.integer(sample.atSeconds());
        reply.integer(sample.ms());
      });
    }
  }

  private void graph(Call call) {
    String event = call.arguments().text(2);
    Latencies.History history = latencies.all().get(event);
    if (history == null) {
      throw new CommandException("ERR No samples available for event '%s'".formatted(event));
    }
    call.reply().verbatim(LatencyGraph.of(event, history, call.now() / 1000));
  }

  private void reset(Call call) {
    long before = latencies.all().size();
    if (call.count() == 2) {
      latencies.all().clear();
    }
    for (int i = 2; i < call.count(); i++) {
      latencies.all().remove(call.arguments().text(i));
    }
    call.reply().integer(before - latencies.all().size());
  }

  private void doctor(Call call) {
    if (!latencies.isEnabled()) {
      call.reply()
          .verbatim(
              "Latency monitoring is disabled. Use \"CONFIG SET latency-monitor-threshold"
                  + " <milliseconds>\" to enable it.\n");
      return;
    }
    StringBuilder text = new StringBuilder();
    latencies
        .all()
        .forEach((event, history) ->
            text.append(
                String.format(
                    Locale.ROOT,
                    "%s: %d latency spikes, the longest %d ms; see SLOWLOG GET for the requests.\n",
                    event,
                    history.samples.size(),
                    history.maxMs)));
    call.reply()
        .verbatim(
            text.isEmpty() ? "No latency spike has reached the threshold.\n" : text.toString());
  }

  private void histogram(Call call) {
    List<CommandSpec> selected = new ArrayList<>();
    for (CommandSpec spec : table.all()) {
      collect(call, spec, spec, selected);
      spec.subcommands().forEach(sub -> collect(call, spec, sub, selected));
    }
    Reply reply = call.reply();
    reply.map(selected.size());
    for (CommandSpec spec : selected) {
      CommandStats stats = spec.stats();
      int lastBucket = 0;
      while (stats.countAtMost(lastBucket) < stats.calls()) {
        lastBucket++;
      }
      reply.bulk(spec.name());
      reply.map(2);
      reply.bulk("calls");
      reply.integer(stats.calls());
      reply.bulk("histogram_usec");
      int first = 0;
      while (stats.countAtMost(first) == 0) {
        first++;
      }
      reply.map(lastBucket - first + 1);
      for (int i = first; i <= lastBucket; i++) {
        reply.integer(1L << i);
        reply.integer(stats.countAtMost(i));
      }
    }
  }

  private static void collect(
      Call call, CommandSpec container, CommandSpec spec, List<CommandSpec> selected) {
    boolean wanted = call.count() == 2;
    for (int i = 2; i < call.count(); i++) {
      String name = call.arguments().text(i);
      wanted |= spec.name().equalsIgnoreCase(name) || container.name().equalsIgnoreCase(name);
    }
    if (wanted && spec.stats().calls() > 0) {
      selected.add(spec);
    }
  }
}
