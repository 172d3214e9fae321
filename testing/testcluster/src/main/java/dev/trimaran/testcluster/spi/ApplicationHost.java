package dev.trimaran.testcluster.spi;

import java.lang.reflect.Parameter;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A cluster that keeps the startup data of applications which outlive a test class. */
public interface ApplicationHost {

  /** A started application. Handles of the same application are equal. */
  interface Application {
    boolean isRunning();

    void stop();
  }

  /** Returns the URI for {@code Trimaran.connect}. */
  String uri();

  /**
   * Declares the application of a test class. Waits until no other test uses the cluster.
   *
   * @param hasStarted whether the application is already running
   * @param application returns the application, and starts it if necessary
   */
  void useApplication(
      Class<?> testClass, BooleanSupplier hasStarted, Supplier<Application> application);

  /**
   * Calls a listener before JUnit resolves a parameter of a class, which can start its application.
   */
  void beforeInjection(Class<?> testClass, Consumer<Parameter> listener);
}
