package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Records the calls of one run, on all clusters of its test. */
final class CallRecorder {

  /** How long to listen for background threads before a test is failed because of its calls. */
  private static final Duration BACKGROUND_WAIT = Duration.ofMillis(500);

  /** The wait is repeated while no request arrives, because a poll or the machine may be slow. */
  private static final int MAX_BACKGROUND_WAITS = 6;

  private final EveryCallFails settings;
  private final Method method;
  private final List<TrimaranCluster> clusters;
  private final Thread testThread = Thread.currentThread();
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

  CallRecorder(EveryCallFails settings, ExtensionContext context) {
    this.settings = settings;
    method = context.getRequiredTestMethod();
    clusters = ClusterExtension.clusters(context);
    if (clusters.isEmpty()) {
      throw new ExtensionConfigurationException(
          "@EveryCallFails needs a TrimaranCluster in a field with @RegisterExtension");
    }
  }

  /** Returns the calls that continue after the test method has returned. */
  static List<Call> background(EveryCallFails settings, ExtensionContext context)
      throws InterruptedException {
    var recorder = new CallRecorder(settings, context);
    recorder.start((call, request) -> Optional.empty());
    int waits = 0;
    do {
      Thread.sleep(BACKGROUND_WAIT);
    } while (recorder.calls.isEmpty() && ++waits < MAX_BACKGROUND_WAITS);
    return recorder.stop();
  }

  void start(BiFunction<Call, Request, Optional<Fault>> chooseFault) {
    for (TrimaranCluster cluster : clusters) {
      cluster.faults.explore(candidate -> {
        Request request = candidate.request();
        var modes = Stream.of(settings.modes()).filter(candidate.modes()::contains).toList();
        if (modes.isEmpty() || !isSelected(request)) {
          return Optional.empty();
        }
        Call call = describe(clusters.indexOf(cluster), request, modes);
        calls.add(call);
        return chooseFault.apply(call, request);
      });
    }
  }

  List<Call> stop() {
    clusters.forEach(cluster -> cluster.faults.explore(null));
    return List.copyOf(calls);
  }

  private boolean isSelected(Request request) {
    return settings.commands().length == 0
        ? !request.isRoutine()
        : Stream.of(settings.commands()).anyMatch(request::hasCommand);
  }

  private Call describe(int cluster, Request request, List<FailureMode> modes) {
    return new Call(
        cluster + " " + request.service() + " " + request.command(),
        request.commands() + " " + request.keys(),
        request.text(),
        currentLine(),
        modes,
        false);
  }

  /** Returns 0 if the method is not running, or if a timeout has moved it to another thread. */
  private int currentLine() {
    return Stream.of(testThread.getStackTrace())
        .filter(frame ->
            frame.getMethodName().equals(method.getName())
                && frame.getClassName().equals(method.getDeclaringClass().getName()))
        .mapToInt(StackTraceElement::getLineNumber)
        .findFirst()
        .orElse(0);
  }
}
