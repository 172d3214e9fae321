package dev.trimaran.testcluster;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Provides the runs of a test that is annotated with {@link EveryCallFails}. */
final class CallRuns implements TestTemplateInvocationContextProvider {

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
    if (settings.modes().length == 0
        || settings.delayMillis() < 1
        || settings.outageMillis() < 1
        || settings.maxRepeats() < 1) {
      throw new ExtensionConfigurationException(
          "@EveryCallFails needs at least one mode, and a positive delayMillis, outageMillis and maxRepeats");
    }
    // JUnit executes each run before it takes the next one, so a run can change the plan.
    return Stream.generate(new Exploration(settings, context)::nextRun)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow);
  }
}
