package dev.trimaran.testcluster;

import java.util.List;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * A skipped run that stands for the writes of other threads which {@code withoutFaults} has hidden.
 */
record HiddenWritesRun(List<Call> writes)
    implements TestTemplateInvocationContext, BeforeTestExecutionCallback {
  @Override
  public String getDisplayName(int index) {
    return "writes hidden by withoutFaults";
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    return List.of(this);
  }

  @Override
  public void beforeTestExecution(ExtensionContext context) {
    throw new TestAbortedException(
        ("these writes of other threads never failed, because the test was waiting in withoutFaults: %s."
                + " Wait outside it, with a client of observerRedisUri() or one that logs in as"
                + " TrimaranCluster.OBSERVER")
            .formatted(RequestSummary.of(writes)));
  }
}
