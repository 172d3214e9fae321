package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.spi.Interceptor.Candidate;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
  private final Queue<Supplier<Call>> calls = new ConcurrentLinkedQueue<>();
  private final Queue<HiddenWrite> hidden = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Call failed;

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
      int index = clusters.indexOf(cluster);
      cluster.faults.explore(
          new RequestFaults.Explorer() {
            @Override
            public Optional<Fault> intercept(Candidate candidate) {
              if (!isSelected(candidate)) {
                return Optional.empty();
              }
              // A delivery races with the test's thread, so a line would only mislead.
              int line = candidate.waitingSince().isPresent() ? 0 : currentLine();
              calls.add(() -> describe(index, candidate, line));
              return chooseFault.apply(describe(index, candidate, line), candidate.request());
            }

            @Override
            public void injected(Candidate candidate) {
              failed = describe(index, candidate, 0);
            }

            @Override
            public void hide(Candidate candidate, List<Thread> callers) {
              if (candidate.isWrite() && isSelected(candidate)) {
                hidden.add(
                    HiddenWrite.of(
                        describe(index, candidate, 0), candidate.request().service(), callers));
              }
            }
          });
    }
  }

  /** Returns the last request into which a fault was injected. */
  Optional<Call> failed() {
    return Optional.ofNullable(failed);
  }

  List<HiddenWrite> hidden() {
    return List.copyOf(hidden);
  }

  List<Call> stop() {
    clusters.forEach(cluster -> cluster.faults.explore(null));
    return calls.stream().map(Supplier::get).toList();
  }

  private List<FailureMode> modes(Candidate candidate) {
    return Stream.of(settings.modes()).filter(candidate.modes()::contains).toList();
  }

  private boolean isSelected(Candidate candidate) {
    if (modes(candidate).isEmpty()) {
      return false;
    }
    Request request = candidate.request();
    return settings.commands().length == 0
        ? !request.isRoutine()
        : Stream.of(settings.commands()).anyMatch(request::hasCommand);
  }

  private Call describe(int cluster, Candidate candidate, int line) {
    Request request = candidate.request();
    String suffix = candidate.waitingSince().isPresent() ? Call.DELIVERY : "";
    return new Call(
        cluster + " " + request.service() + " " + request.command() + suffix,
        request.commands() + " " + request.keys(),
        candidate.latestText().get() + suffix,
        line,
        modes(candidate),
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
