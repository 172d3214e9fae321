package dev.trimaran.testcluster;

import dev.trimaran.testcluster.Call.Similarity;
import dev.trimaran.testcluster.CallPlan.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * The runs of one {@link EveryCallFails} test: a run without faults, which produces the {@link
 * CallPlan}, and then one run for each step of the plan. Only JUnit's thread uses this class.
 */
final class Exploration {

  private static final String REPLAY_PROPERTY = "trimaran.call";

  /** The tests whose last complete execution explored nothing. A rerun must not make them pass. */
  private static final Set<String> UNEXPLORED = ConcurrentHashMap.newKeySet();

  private final String testId;
  private final EveryCallFails settings;
  private final PlanFile file;
  private final @Nullable String replayId;
  private final List<Call> explored = new ArrayList<>();
  private final List<Call> missed = new ArrayList<>();
  private CallPlan plan = CallPlan.EMPTY;
  private List<Step> steps = List.of();
  private boolean hasMissedOwnCalls;

  /** The number of runs that JUnit has taken. */
  private int offered;

  /** At most {@link #offered}. It is less if runs were selected by their unique IDs. */
  private int executed;

  Exploration(EveryCallFails settings, ExtensionContext context) {
    this.settings = settings;
    testId = context.getUniqueId();
    file = new PlanFile(testId, settings);
    replayId = context.getConfigurationParameter(REPLAY_PROPERTY).orElse(null);
  }

  Optional<TestTemplateInvocationContext> nextRun() {
    int position = offered++;
    if (position == 0) {
      return Optional.of(new CleanRun());
    }
    if (position == 1) {
      if (executed == 0) {
        plan = file.read();
      }
      steps = replayId == null || plan.calls().isEmpty() ? plan.steps() : List.of(replay(replayId));
    }
    if (position <= steps.size()) {
      return Optional.of(new FaultRun(steps.get(position - 1)));
    }
    if (executed == 0) {
      throw new ExtensionConfigurationException(
          "cannot repeat the selected run, because %s has no record of it; run the whole test method"
              .formatted(file));
    }
    finish();
    return Optional.empty();
  }

  private void finish() {
    if (executed <= steps.size()) {
      if (UNEXPLORED.contains(testId)) {
        throw new ExtensionConfigurationException(
            "the last execution of this test explored none of its calls, and repeating single runs"
                + " cannot replace it; run the whole test method");
      }
    } else if (steps.isEmpty() || hasMissedOwnCalls) {
      UNEXPLORED.add(testId);
    } else {
      UNEXPLORED.remove(testId);
    }
  }

  /** Prefers the stored plan, whose numbers the user has seen, unless the test has changed. */
  private Step replay(String id) {
    CallPlan stored = file.read();
    var current = new CallMatcher(plan.calls());
    Predicate<Step> recurs = step -> !current.similarTo(step.call(), Similarity.COMMAND).isEmpty();
    if (stored.step(id).filter(step -> recurs.test(step) || plan.step(id).isEmpty()).isPresent()) {
      plan = stored;
    }
    List<Step> all = plan.steps();
    return plan.step(id)
        .orElseThrow(() ->
            new ExtensionConfigurationException(
                "%s is '%s', but this test has the runs %s to %s; select a single test, and one of its runs"
                    .formatted(REPLAY_PROPERTY, id, all.getFirst().id(), all.getLast().id())));
  }

  private CallPlan planFor(List<Call> calls, ExtensionContext context) throws InterruptedException {
    CallPlan next = CallPlan.of(calls, settings.maxRepeats(), List.of());
    if (next.countWithoutPolls() > settings.maxCalls()) {
      next = CallPlan.of(calls, settings.maxRepeats(), CallRecorder.background(settings, context));
    }
    if (next.countWithoutPolls() > settings.maxCalls()) {
      throw new AssertionError(
          "the test made %s calls, but maxCalls is %s; raise it, or select calls with commands"
              .formatted(next.countWithoutPolls(), settings.maxCalls()));
    }
    return next;
  }

  private void store(ExtensionContext context) {
    try {
      file.write(plan);
    } catch (IOException e) {
      context.publishReportEntry(
          "single runs cannot be repeated, because %s cannot be written: %s".formatted(file, e));
    }
  }

  /** Fails if the test has calls of its own, but faults were injected at most into its polls. */
  private void verifyExplored(ExtensionContext context) throws InterruptedException {
    var planned = new CallMatcher(plan.calls());
    Predicate<Call> isSingle = call -> planned.similarTo(call, Similarity.KEYS).size() == 1;
    List<Call> own = missed;
    if (!explored.isEmpty()) {
      if (explored.stream().anyMatch(isSingle) || missed.stream().noneMatch(isSingle)) {
        return;
      }
      var background = new CallMatcher(CallRecorder.background(settings, context));
      Predicate<Call> isOwn = call -> background.similarTo(call, Similarity.KEYS).isEmpty();
      own = explored.stream().anyMatch(isOwn) ? List.of() : missed.stream().filter(isOwn).toList();
    }
    hasMissedOwnCalls = !own.isEmpty();
    if (hasMissedOwnCalls) {
      throw new AssertionError(
          ("the faults for the test's own calls never fired, because only the first run made these calls:"
                  + " %s. If the application keeps state between runs, create it in @BeforeEach")
              .formatted(summary(own)));
    }
  }

  private static RequestSummary summary(List<Call> calls) {
    var summary = new RequestSummary();
    calls.forEach(call -> summary.add(call.text()));
    return summary;
  }

  private abstract class Run
      implements TestTemplateInvocationContext,
          BeforeTestExecutionCallback,
          AfterTestExecutionCallback {

    @Nullable CallRecorder recorder;
    private boolean isCounted;

    /** JUnit calls this method only for the runs that are selected. */
    @Override
    public List<Extension> getAdditionalExtensions() {
      if (!isCounted) {
        isCounted = true;
        executed++;
      }
      return List.of(this);
    }

    List<Call> stopRecording() {
      return recorder == null ? List.of() : recorder.stop();
    }
  }

  /** The run without faults, which records the calls. */
  private final class CleanRun extends Run {

    @Override
    public String getDisplayName(int index) {
      return "no faults";
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
      recorder = new CallRecorder(settings, context);
      recorder.start((call, request) -> Optional.empty());
    }

    @Override
    public void afterTestExecution(ExtensionContext context) throws InterruptedException {
      List<Call> calls = stopRecording();
      if (context.getExecutionException().isPresent()) {
        return;
      }
      if (calls.isEmpty()) {
        throw new AssertionError(
            ("the test made no call that can fail with %s; check the modes and commands, and that the test"
                    + " connects to the cluster. Requests seen: %s")
                .formatted(List.of(settings.modes()), seen(context)));
      }
      plan = planFor(calls, context);
    }
  }

  private static String seen(ExtensionContext context) {
    return String.join(
        "; ", ClusterExtension.clusters(context).stream().map(c -> c.faults.seen()).toList());
  }

  /** A run in which one call fails. */
  private final class FaultRun extends Run implements TestExecutionExceptionHandler {

    private final Step step;
    private final CallFault fault;

    FaultRun(Step step) {
      this.step = step;
      fault = new CallFault(plan, step, settings);
    }

    @Override
    public String getDisplayName(int index) {
      return describe(step.call());
    }

    private String describe(Call call) {
      String note = step.call().isPoll() ? " (sample of a poll)" : "";
      return "call %s, %s%s: %s"
          .formatted(step.index() + 1, call.text(), note, step.mode().description());
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
      recorder = new CallRecorder(settings, context);
      if (explored.isEmpty() && missed.isEmpty()) {
        store(context);
      }
      List<TrimaranCluster> clusters = ClusterExtension.clusters(context);
      BooleanSupplier isActive = () -> clusters.stream().allMatch(c -> c.faults.isActive());
      recorder.start((call, request) -> fault.apply(call, request, isActive));
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      if (failure instanceof TestAbortedException) {
        throw failure;
      }
      String run =
          fault
              .failed()
              .map(this::describe)
              .orElse(describe(step.call()) + " (the fault had not fired)");
      boolean isAssertion = failure instanceof AssertionError && failure.getMessage() != null;
      String reason = isAssertion ? String.valueOf(failure.getMessage()) : failure.toString();
      throw new AssertionError(
          "%s: %s%nTo repeat only this run, add -D%s=%s"
              .formatted(
                  run, reason.strip().replaceAll("\\s*\\R\\s*", " "), REPLAY_PROPERTY, step.id()),
          failure);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) throws InterruptedException {
      List<Call> calls = stopRecording();
      boolean hasFired = fault.failed().isPresent();
      if (hasFired) {
        explored.add(step.call());
        // The failed call may have kept the test from reaching a fault of its own.
        ClusterExtension.clusters(context).forEach(cluster -> cluster.faults.removeAll());
      }
      if (context.getExecutionException().isPresent()) {
        return;
      }
      String report =
          "%s: the fault never fired, because this run did not make the call. Requests seen: %s"
              .formatted(describe(step.call()), seen(context));
      if (!hasFired) {
        if (replayId != null || executed < offered) {
          throw new AssertionError(
              report + ". Run the whole test method to record its calls again");
        }
        recordMiss(calls, context);
      }
      if (executed > steps.size()) {
        verifyExplored(context);
      }
      if (!hasFired) {
        throw new TestAbortedException(report);
      }
    }

    /**
     * A run that misses its call is a second run without faults. It shows what a client sends in
     * place of a one-time request, such as EVALSHA in place of EVAL.
     */
    private void recordMiss(List<Call> calls, ExtensionContext context) {
      if (missed.isEmpty()) {
        plan =
            plan.extendedBy(
                CallPlan.of(calls, settings.maxRepeats(), List.of()), settings.maxCalls());
        steps = plan.steps();
        store(context);
      }
      missed.add(step.call());
    }
  }
}
