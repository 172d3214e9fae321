package dev.trimaran.testcluster;

import dev.trimaran.testcluster.Call.Similarity;
import dev.trimaran.testcluster.CallPlan.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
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
  private final String testName;
  private final RunLog log = new RunLog();
  private boolean isFinished;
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
    testName =
        context.getRequiredTestClass().getSimpleName()
            + "."
            + context.getRequiredTestMethod().getName();
    file = new PlanFile(testId, settings);
    replayId = context.getConfigurationParameter(REPLAY_PROPERTY).orElse(null);
  }

  Optional<TestTemplateInvocationContext> nextRun() {
    if (isFinished) {
      return Optional.empty();
    }
    int position = offered++;
    if (position == 0) {
      return Optional.of(new CleanRun());
    }
    if (position == 1) {
      if (executed == 0) {
        plan = file.read();
      }
      steps = replayId == null || plan.calls().isEmpty() ? plan.steps() : replay(replayId);
    }
    if (replayId != null && log.hasFailure()) {
      steps = steps.subList(0, position - 1);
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
    List<Call> hidden = log.hidden(HiddenWrite::isForeign);
    return hidden.isEmpty() || replayId != null || executed <= steps.size()
        ? Optional.empty()
        : Optional.of(new HiddenWritesRun(hidden));
  }

  private void finish() {
    isFinished = true;
    if (!steps.isEmpty()) {
      System.out.println(
          "trimaran: "
              + String.join(System.lineSeparator() + "trimaran: ", log.summary(testName, steps)));
    }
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

  private List<Step> replay(String id) {
    if (id.matches("\\d.*")) {
      return List.of(replayNumber(id));
    }
    // Only the stored plan has the calls that replace one-time requests.
    for (CallPlan candidate : List.of(plan, file.read())) {
      List<Step> found = new CallNames(candidate).resolve(id);
      if (!found.isEmpty()) {
        plan = candidate;
        return found;
      }
    }
    throw new ExtensionConfigurationException(
        "cannot repeat %s, because this test has the calls %s and the modes %s; run the whole test method"
            .formatted(id, new CallNames(plan), List.of(settings.modes())));
  }

  /** Prefers the stored plan, whose numbers the user has seen, unless the test has changed. */
  private Step replayNumber(String id) {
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
              .formatted(RequestSummary.of(own)));
    }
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

    Optional<Call> failed() {
      return recorder == null ? Optional.empty() : recorder.failed();
    }

    void recordHiddenWrites() {
      log.hide(recorder == null ? List.of() : recorder.hidden());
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
      recordHiddenWrites();
      if (calls.isEmpty()) {
        throw new AssertionError(
            ("the test made no call that can fail with %s; check the modes and commands, and that the test"
                    + " connects to the cluster. Requests seen: %s")
                .formatted(List.of(settings.modes()), seen(context)));
      }
      plan = planFor(calls, context);
    }
  }

  private String seen(ExtensionContext context) {
    List<Call> hidden = log.hidden(write -> true);
    return String.join(
            "; ", ClusterExtension.clusters(context).stream().map(c -> c.faults.seen()).toList())
        + (hidden.isEmpty() ? "" : ". Hidden by withoutFaults: " + RequestSummary.of(hidden));
  }

  /** A run in which one call fails. */
  private final class FaultRun extends Run
      implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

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
      // A repetition by name must not change the numbers that the user has seen.
      if (explored.isEmpty() && missed.isEmpty() && replayId == null) {
        store(context);
      }
      recorder.start(fault::apply);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(
        ExtensionContext context, Throwable failure) throws Throwable {
      handleTestExecutionException(context, failure);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      if (failure instanceof TestAbortedException) {
        log.aborted(step);
        throw failure;
      }
      List<Call> calls = stopRecording();
      var names = new CallNames(plan);
      String cause =
          log.failed(step, failed().isPresent(), calls)
              .map(earlier ->
                  ("No run has passed since call %s (%s), which may have left the application broken;"
                          + " look at that run first.%n")
                      .formatted(earlier.index() + 1, names.of(earlier)))
              .orElse("");
      String run =
          failed().map(this::describe).orElse(describe(step.call()) + " (the fault had not fired)");
      boolean isAssertion = failure instanceof AssertionError && failure.getMessage() != null;
      String reason = isAssertion ? String.valueOf(failure.getMessage()) : failure.toString();
      throw new AssertionError(
          "%s: %s%n%sTo repeat only this run, add -D%s=%s"
              .formatted(
                  run,
                  reason.strip().replaceAll("\\s*\\R\\s*", " "),
                  cause,
                  REPLAY_PROPERTY,
                  names.of(step)),
          failure);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) throws InterruptedException {
      List<Call> calls = stopRecording();
      boolean hasFired = failed().isPresent();
      if (hasFired) {
        explored.add(step.call());
        // The failed call may have kept the test from reaching a fault of its own.
        ClusterExtension.clusters(context).forEach(cluster -> cluster.faults.removeAll());
      }
      if (context.getExecutionException().isPresent()) {
        return;
      }
      log.passed(step, hasFired);
      if (!hasFired) {
        recordHiddenWrites();
      }
      String report =
          "%s: the fault never fired, because this run did not make the call. Requests seen: %s"
              .formatted(describe(step.call()), seen(context));
      if (!hasFired) {
        if (replayId != null && !explored.isEmpty()) {
          throw new TestAbortedException(report);
        }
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
