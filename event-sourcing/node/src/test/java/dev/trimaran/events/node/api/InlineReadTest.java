package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.read.ReadCall;
import dev.trimaran.events.node.api.read.ReadOptions;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackMark;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.machine.EventMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which reads run on the event loop, which must not block. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class InlineReadTest {

  private ApiFixture fixture;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    fixture = new ApiFixture(directory);
    fixture.node().raft().readIndex().join();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  /** Records whether a response arrived. */
  private static final class Client extends SilentObserver<PackedMessages> {

    private boolean answered;

    @Override
    public void onNext(PackedMessages pack) {
      answered = true;
    }

    @Override
    public void onError(Throwable failure) {
      answered = true;
    }

    @Override
    public void onCompleted() {
      answered = true;
    }
  }

  private boolean isReadAtOnce(String stream) {
    EventServices found = fixture.services();
    var services =
        new EventServices(
            found.reader(),
            found.links(),
            found.writer(),
            found.barrier(),
            found.cluster(),
            found.clock(),
            found.randomness(),
            found.limits(),
            found.callers(),
            found.config().withPackMark(new PackMark(5, 6)),
            found.memory());
    var options =
        new ReadOptions(
            stream, 0, Direction.FORWARDS, 10, false, false, EventFilter.ALL, 32, true, 1);
    Client client = new Client();
    boolean served =
        new ReadCall(
                services,
                options,
                new MeteredSender<>(client, found.memory()),
                false,
                found.memory().task(0))
            .tryInline();
    assertThat(client.answered).isEqualTo(served);
    return served;
  }

  @ParameterizedTest
  @ValueSource(strings = {"$ce-orders", "$et-happened", "$streams"})
  void linkStreamsAreNotReadInline(String stream) {
    assertThat(isReadAtOnce("orders-1")).isTrue();
    assertThat(isReadAtOnce(stream)).isFalse();
  }

  @Test
  void doesNotReadInlineWhileCommandsAreApplied() {
    var event =
        new ProposedEvent(
            new EventId(1, 1), "t", ContentType.BINARY, new byte[0], new byte[0], List.of());
    var write = new StreamAppend("a", ExpectedRevision.ANY, List.of(event));
    var append = new EventCommand.Append(0, List.of(write), null);
    EventMachine machine = (EventMachine) fixture.node().heads();
    var _ = machine.apply(fixture.node().raft().applied() + 1, 1, CommandCodec.encode(append));
    try {
      assertThat(isReadAtOnce("orders-1")).isFalse();
    } finally {
      machine.onStopped();
    }
    assertThat(isReadAtOnce("orders-1")).isTrue();
  }
}
