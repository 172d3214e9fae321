package dev.trimaran.cache.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LinkTest implements Link.Listener {

  private record Frame(String from, byte[] bytes) {}

  private final List<Frame> inFlight = new ArrayList<>();
  private final List<Integer> delivered = new ArrayList<>();
  private final OwnershipTable table = OwnershipTable.EMPTY.apply(join("a")).apply(join("b"));
  private final Peers sender = peers(new Member("a", 1));
  private final Peers receiver = peers(new Member("b", 2));

  private static TableCommand join(String name) {
    NodeFacts facts = new NodeFacts(name, name, name, name, "", 1, true, NodeFacts.RELEASE);
    return new TableCommand.Join(facts, 1, 0, new ClusterShape(new Slots(1), 2, 2));
  }

  private Peers peers(Member self) {
    Peers peers =
        new Peers(
            (address, channel, bytes) -> inFlight.add(new Frame(self.node(), bytes)),
            self.node(),
            ClusterRules.DEFAULT);
    peers.listen(this, this, (from, message) -> {});
    peers.table(table, self);
    return peers;
  }

  @Override
  public void received(Peer from, WireReader message) {
    delivered.add(message.small());
  }

  @Override
  public void reset(Peer peer) {
    throw new AssertionError("the link was reset");
  }

  @Test
  @Tag("seeded")
  void messagesArriveOnceAndInOrderWhenFramesAreLostDuplicatedAndReordered() {
    Seeds.forEach(1, seed -> new LinkTest().exchange(new Random(seed)));
  }

  @Test
  void reportsOfAGapThatArriveTogetherCauseOneRetransmission() throws DecodeException {
    Link link = Objects.requireNonNull(sender.of(2)).stream();
    link.begin(7).bytes(new byte[1000]);
    link.end();
    link.ask();
    sender.flush();
    Frame lost = inFlight.removeFirst();
    receiver.received("a", inFlight.removeFirst().bytes());
    receiver.flush();
    Frame report = inFlight.removeFirst();

    for (int iteration = 0; iteration < 2; iteration++) {
      inFlight.clear();
      for (int i = 0; i < 5; i++) {
        sender.received("b", report.bytes());
      }
      sender.flush();
      assertThat(inFlight).containsExactly(lost);
    }
  }

  @Test
  void aLargeMessageIsHeldOnceAtEachEndAndThenReleased() throws DecodeException {
    Link link = Objects.requireNonNull(sender.of(2)).stream();
    link.begin(7).bytes(new byte[9 << 20]).number(1);
    link.end();
    while (!inFlight.isEmpty()) {
      assertThat(sender.heapBytes()).isLessThan(13 << 20);
      assertThat(receiver.heapBytes()).isLessThan(11 << 20);
      Frame frame = inFlight.removeFirst();
      Peers to = frame.from().equals("a") ? receiver : sender;
      to.received(frame.from(), frame.bytes());
      to.flush();
    }
    assertThat(delivered).containsExactly(7);
    assertThat(sender.heapBytes() + receiver.heapBytes()).isLessThan(1 << 19);
  }

  private void exchange(Random random) throws DecodeException {
    Link link = Objects.requireNonNull(sender.of(2)).stream();
    for (int round = 0; round < 300; round++) {
      if (round < 100) {
        if (round % 40 == 5) {
          link.send(new Wire().number(round).bytes(new byte[3 << 20]));
        } else {
          link.begin(round).bytes(new byte[round % 10 == 0 ? 300_000 : 10]);
          link.end();
        }
      }
      for (Peers peers : List.of(sender, receiver)) {
        peers.time(1 + 20L * round, 0);
        peers.tick();
        peers.flush();
      }
      while (!inFlight.isEmpty()) {
        Frame frame = inFlight.remove(random.nextInt(inFlight.size()));
        int times = random.nextInt(10) == 0 ? 0 : 1 + random.nextInt(2);
        for (int i = 0; i < times; i++) {
          (frame.from().equals("a") ? receiver : sender).received(frame.from(), frame.bytes());
        }
      }
    }
    assertThat(delivered).isEqualTo(IntStream.range(0, 100).boxed().toList());
    assertThat(link.inFlightBytes()).isZero();
  }
}
