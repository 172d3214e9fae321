package dev.trimaran.events.node.api.append;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.node.api.ApiFixture;
import dev.trimaran.events.node.api.call.EventServices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the timer that all appends of a call share. */
final class AppendsInFlightTest {

  private final BlockingQueue<Long> received = new LinkedBlockingQueue<>();
  private ApiFixture fixture;
  private EventServices services;
  private AppendsInFlight appends;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture = new ApiFixture(directory);
    services = fixture.services();
    appends = new AppendsInFlight(services.clock(), received::add);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private OpenAppend within(int millis) {
    return new OpenAppend(
        services,
        UUID.newBuilder().setString("00000000-0000-0000-0000-000000000001").build(),
        BatchAppendReq.Options.newBuilder()
            .setStreamIdentifier(
                StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8("a")))
            .setAny(Empty.getDefaultInstance())
            .setDeadline(
                Duration.newBuilder()
                    .setSeconds(millis / 1_000)
                    .setNanos(millis % 1_000 * 1_000_000))
            .build());
  }

  @Test
  @Tag("slow")
  void theTimerFiresForTheEarliestDeadlineFirst() throws InterruptedException {
    OpenAppend early = within(50);
    OpenAppend late = within(2_000);
    OpenAppend later = within(600_000);
    appends.add(late);
    appends.add(early);
    appends.add(later);
    long first = received.take();
    assertThat(first).isEqualTo(early.deadlineNanos());
    assertThat(appends.expired(first)).containsExactly(early);
    assertThat(appends.remove(early)).isTrue();
    assertThat(received.take()).isEqualTo(late.deadlineNanos());
    assertThat(received).isEmpty();
  }

  /** Otherwise the timer would keep the call in memory until the deadline. */
  @Test
  @Tag("slow")
  void aCanceledTimerDoesNotFire() throws InterruptedException {
    appends.add(within(2_000));
    appends.cancelTimer();
    assertThat(received.poll(2_500, TimeUnit.MILLISECONDS)).isNull();
  }
}
