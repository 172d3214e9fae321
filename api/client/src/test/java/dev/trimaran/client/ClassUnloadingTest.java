package dev.trimaran.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.Codec;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.lang.ref.WeakReference;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClassUnloadingTest {
  public record Setting(String value) {}

  @Test
  void aClosedClientAllowsValueClassesToBeUnloaded() throws Exception {
    var loader =
        withReloadedValue(value -> {
          try (var _ = Trimaran.connect("trimaran://127.0.0.1:" + FreePorts.pick())) {
            Codec.of((Type) value.getClass()).encode(value);
            assertThatThrownBy(() -> Codec.of(Object.class).encode(value))
                .hasMessageContaining("Setting");
          }
        });

    awaitCollection(loader);
  }

  @Test
  void aClosedLogAllowsEventClassesToBeUnloaded() throws Exception {
    var loader =
        withReloadedValue(event -> {
          try (var _ = new MemoryEventLog()) {
            JsonEvents json = JsonEvents.of(event.getClass());
            json.fromJson(json.toJson(event));
          }
        });

    awaitCollection(loader);
  }

  private static WeakReference<ClassLoader> withReloadedValue(Consumer<Object> use)
      throws Exception {
    URL classes = Setting.class.getProtectionDomain().getCodeSource().getLocation();
    try (var loader = new URLClassLoader(new URL[] {classes}, null)) {
      use.accept(
          loader
              .loadClass(Setting.class.getName())
              .getConstructor(String.class)
              .newInstance("dark"));
      return new WeakReference<>(loader);
    }
  }

  private static void awaitCollection(WeakReference<ClassLoader> loader) {
    Await.until(
        "the class loader is collected",
        () -> {
          System.gc();
          return loader.refersTo(null);
        });
  }
}
