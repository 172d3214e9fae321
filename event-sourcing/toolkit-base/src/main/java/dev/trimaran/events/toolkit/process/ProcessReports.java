package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.worker.WorkScopes;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;

/** Reports the outcomes that no process can react to. This class is thread-safe. */
final class ProcessReports {
  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  private final String name;
  private final Consumer<Consumer<ProcessListener>> listeners;
  private final List<ProcessListener> tracers;

  ProcessReports(
      String name, Consumer<Consumer<ProcessListener>> listeners, List<ProcessListener> tracers) {
    this.name = name;
    this.tracers = tracers;
    this.listeners = listeners;
  }

  static String describeRejection(String name, String key, Object command, String reason) {
    return "the command %s was rejected, and process %s of %s cannot react because it has ended: %s"
        .formatted(command.getClass().getSimpleName(), key, name, reason);
  }

  /** Runs the work on an input in the scopes of the listeners. */
  void trace(String key, String type, EventContext context, Runnable work) {
    var scopes = new WorkScopes(tracers, listener -> listener.handling(name, key, type, context));
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      scopes.failed(e instanceof MonitoredDecider.Failure wrapper ? wrapper.thrown() : e);
      throw e;
    } finally {
      scopes.close();
    }
  }

  void rejected(String key, Object command, String reason) {
    LOG.log(
        Level.WARNING,
        describeRejection(name, key, command, reason)
            + ". To receive Refused, end the process on the command's event instead");
    listeners.accept(listener -> listener.rejected(name, key, command, reason));
  }

  void erased(String key, List<String> commands, List<String> deadlines) {
    LOG.log(
        Level.WARNING,
        "process %s of %s has ended, because its data was erased. Dropped commands: %s. Dropped deadlines: %s"
            .formatted(key, name, commands, deadlines));
    listeners.accept(listener -> listener.erased(name, key, commands, deadlines));
  }
}
