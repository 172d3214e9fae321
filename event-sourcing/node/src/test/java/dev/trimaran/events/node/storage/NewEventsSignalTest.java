package dev.trimaran.events.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

final class NewEventsSignalTest {

  @Test
  void aNameWithManyMetadataPrefixesIsNotCopiedForEachPrefix() {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    String name = "$$".repeat(30_000) + "$ce-orders";
    int expected = NewEventsSignal.slotOf("$ce-orders");

    long before = threads.getCurrentThreadAllocatedBytes();
    int slot = NewEventsSignal.slotOf(name);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertThat(slot).isEqualTo(expected);
    assertThat(allocated).isLessThan(1 << 20);
  }
}
