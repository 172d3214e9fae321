package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.spi.Interceptor.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Provides the runs of a test that is annotated with {@link EveryCallFails}. */
final class CallRuns implements TestTemplateInvocationContextProvider {

  private static final String REPLAY_PROPERTY = "trimaran.call";

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return AnnotationSupport.isAnnotated(context.getTestMethod(), EveryCallFails.class);
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    EveryCallFails settings =
        AnnotationSupport.findAnnotation(context.getTestMethod(), EveryCallFails.class)
            .orElseThrow();
    if (settings.modes().length == 0 || settings.delayMillis() < 1) {
      throw new ExtensionConfigurationException(
          "@EveryCallFails needs at least one mode and a positive delayMillis");
    }
    var clean = new CleanRun(settings);
    // JUnit executes each run before it takes the next one, so the calls are known by then.
    return Stream.concat(
        Stream.of(clean),
        Stream.of(clean).flatMap(done -> select(done.faultRuns(), context).stream()));
  }

  private static List<FaultRun> select(List<FaultRun> runs, ExtensionContext context) {
    Optional<String> replay = context.getConfigurationParameter(REPLAY_PROPERTY);
    if (replay.isEmpty() || runs.isEmpty()) {
      return runs;
    }
    var selected = runs.stream().filter(run -> run.id().equalsIgnoreCase(replay.get())).toList();
    if (selected.isEmpty()) {
      throw new ExtensionConfigurationException(
          "%s is '%s', but this test has the runs %s to %s; select a single test, and one of its runs"
              .formatted(REPLAY_PROPERTY, replay.get(), runs.getFirst().id(), runs.getLast().id()));
    }
    return selected;
  }

  private static boolean isCall(Request request, EveryCallFails settings) {
    return settings.commands().length == 0
        ? !request.isRoutine()
        : Stream.of(settings.commands()).anyMatch(request::hasCommand);
  }

  /** A request, and the position of its cluster among those of the test. */
  private record Call(int cluster, Request request) {

    boolean hasSameCommand(Call other) {
      return cluster == other.cluster
          && request.service() == other.request.service()
          && request.command().equals(other.request.command());
    }
  }

  private interface Run
      extends TestTemplateInvocationContext,
          BeforeTestExecutionCallback,
          AfterTestExecutionCallback {

    @Override
    default List<Extension> getAdditionalExtensions() {
      return List.of(this);
    }
  }

  /** The run without faults, which records the calls. */
  private static final class CleanRun implements Run {

    private final EveryCallFails settings;
    private final List<Call> recorded = Collections.synchronizedList(new ArrayList<>());
    private List<Call> calls = List.of();

    CleanRun(EveryCallFails settings) {
      this.settings = settings;
    }

    @Override
    public String getDisplayName(int index) {
      return "no faults";
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
      List<TrimaranCluster> clusters = ClusterExtension.clusters(context);
      if (clusters.isEmpty()) {
        throw new ExtensionConfigurationException(
            "@EveryCallFails needs a TrimaranCluster in a field with @RegisterExtension");
      }
      for (int i = 0; i < clusters.size(); i++) {
        int cluster = i;
        clusters
            .get(i)
            .faults
            .record(request -> {
              if (isCall(request, settings)) {
                recorded.add(new Call(cluster, request));
              }
            });
      }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
      ClusterExtension.clusters(context).forEach(cluster -> cluster.faults.record(null));
      if (context.getExecutionException().isPresent()) {
        return;
      }
      if (recorded.isEmpty()) {
        throw new AssertionError(
            "the test made no call, so no call can fail; check that it connects to the cluster");
      }
      if (recorded.size() > settings.maxCalls()) {
        throw new AssertionError(
            "the test made %s calls, but maxCalls is %s; raise it, or select calls with commands"
                .formatted(recorded.size(), settings.maxCalls()));
      }
      calls = List.copyOf(recorded);
    }

    List<FaultRun> faultRuns() {
      List<FaultRun> runs = new ArrayList<>();
      for (int i = 0; i < calls.size(); i++) {
        Call call = calls.get(i);
        int earlier = (int) calls.stream().limit(i).filter(call::hasSameCommand).count();
        for (FailureMode mode : settings.modes()) {
          runs.add(new FaultRun(settings, i + 1, call, earlier, mode));
        }
      }
      return runs;
    }
  }

  /** A run in which one call fails. */
  private static final class FaultRun implements Run, TestExecutionExceptionHandler {

    private final EveryCallFails settings;
    private final int number;
    private final Call call;
    private final int earlier;
    private final FailureMode mode;
    private @Nullable RequestFault fault;

    FaultRun(EveryCallFails settings, int number, Call call, int earlier, FailureMode mode) {
      this.settings = settings;
      this.number = number;
      this.call = call;
      this.earlier = earlier;
      this.mode = mode;
    }

    String id() {
      return number + ":" + mode;
    }

    @Override
    public String getDisplayName(int index) {
      return describe(call.request());
    }

    private String describe(Request request) {
      return "call %s, %s: %s".formatted(number, request, mode.description());
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
      fault =
          ClusterExtension.clusters(context)
              .get(call.cluster())
              .onRequest(request ->
                  isCall(request, settings)
                      && call.hasSameCommand(new Call(call.cluster(), request)))
              .skip(earlier)
              .inject(new Fault(mode, Duration.ofMillis(settings.delayMillis())));
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      if (failure instanceof TestAbortedException) {
        throw failure;
      }
      String run =
          fault != null && fault.hasFired()
              ? describe(fault.requests().getFirst())
              : describe(call.request()) + " (the fault had not fired)";
      boolean isAssertion = failure instanceof AssertionError && failure.getMessage() != null;
      String reason = isAssertion ? String.valueOf(failure.getMessage()) : failure.toString();
      throw report(run + ": " + reason.strip().replaceAll("\\s*\\R\\s*", " "), failure);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
      if (fault == null) {
        return;
      }
      fault.remove();
      if (!fault.hasFired() && context.getExecutionException().isEmpty()) {
        throw report(
            describe(call.request())
                + ": the fault never fired, because this run did not make the call. If a client sends"
                + " the request only once, create the client in @BeforeEach",
            null);
      }
    }

    private AssertionError report(String message, @Nullable Throwable cause) {
      return new AssertionError(
          "%s%nTo repeat only this run, add -D%s=%s".formatted(message, REPLAY_PROPERTY, id()),
          cause);
    }
  }
}
