package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.read.ReadCall;
import dev.trimaran.events.node.api.read.ReadOptions;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.model.EventReader;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A call releases the reservation of a page that it has sent, so it must release the page too. */
@Tag("slow")
final class SentPagesTest {

  /** Each event fills a page. */
  private static final int EVENT_BYTES = 1_000_000;

  private static final int EVENTS = 2;

  private final List<WeakReference<byte[]>> payloads = new ArrayList<>();

  /** The reader's methods that were called while an earlier page was still reachable. */
  private final List<String> callsWithAPage = new ArrayList<>();

  private boolean hasWaited;

  private final class Client extends SilentObserver<PackedMessages> {
    @Override
    public boolean isCancelled() {
      return hasWaited;
    }
  }

  @ParameterizedTest(name = "stream {0}, subscription: {1}")
  @CsvSource({"large, true", "large, false", "'', true", "'', false"})
  void aSentPageIsUnreachableDuringTheNextReadOrWait(
      String stream, boolean isSubscription, @TempDir Path directory) throws IOException {
    try (var fixture = new ApiFixture(directory)) {
      for (int i = 1; i <= EVENTS; i++) {
        fixture.node().writer().write(largeAppend(i)).join();
      }
      EventServices services = observed(fixture.services());
      long from = isSubscription ? -1 : 0;
      var options =
          new ReadOptions(
              stream,
              from,
              Direction.FORWARDS,
              10,
              isSubscription,
              false,
              EventFilter.ALL,
              32,
              true,
              1);
      var out = new MeteredSender<>(new Client(), services.memory());

      new ReadCall(services, options, out, false, services.memory().task(0)).run();

      assertThat(payloads).hasSize(EVENTS);
      assertThat(hasWaited).isEqualTo(isSubscription);
      assertThat(callsWithAPage).isEmpty();
    }
  }

  private static EventCommand largeAppend(int id) {
    var event =
        new ProposedEvent(
            new EventId(1, id),
            "t",
            ContentType.BINARY,
            new byte[EVENT_BYTES],
            new byte[0],
            List.of());
    var write = new StreamAppend("large", ExpectedRevision.ANY, List.of(event));
    return new EventCommand.Append(0, List.of(write), null);
  }

  private EventServices observed(EventServices services) {
    var reader =
        (EventReader)
            Proxy.newProxyInstance(
                EventReader.class.getClassLoader(),
                new Class<?>[] {EventReader.class},
                (proxy, method, arguments) -> observe(services.reader(), method, arguments));
    return new EventServices(
        reader,
        services.links(),
        services.writer(),
        services.barrier(),
        services.cluster(),
        services.clock(),
        services.randomness(),
        services.limits(),
        services.callers(),
        services.config(),
        services.memory());
  }

  private @Nullable Object observe(EventReader reader, Method method, Object[] arguments)
      throws ReflectiveOperationException {
    boolean isWait = method.getName().startsWith("await");
    if (isWait || method.getName().startsWith("read")) {
      System.gc();
      if (!payloads.stream().allMatch(payload -> payload.refersTo(null))) {
        callsWithAPage.add(method.getName());
      }
    }
    if (isWait) {
      hasWaited = true;
      return false;
    }
    Object result = method.invoke(reader, arguments);
    if (result instanceof EventReader.StreamPage page) {
      track(page.events());
    } else if (result instanceof EventReader.AllPage page) {
      track(page.events());
    }
    return result;
  }

  private void track(List<RecordedEvent> events) {
    assertThat(events).hasSizeLessThanOrEqualTo(1);
    events.forEach(event -> payloads.add(new WeakReference<>(event.event().data())));
  }
}
