package dev.trimaran.server.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class CacheHeapTest {

  private final HotSpotDiagnosticMXBean vm =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

  @Test
  void lowersMaxHeapFreeRatioUnlessItWasSetExplicitly() {
    String max = vm.getVMOption("MaxHeapFreeRatio").getValue();
    String min = vm.getVMOption("MinHeapFreeRatio").getValue();
    try {
      vm.setVMOption("MinHeapFreeRatio", "25"); // The launcher's value is not the user's.
      System.setProperty("trimaran.MinHeapFreeRatio", "25");
      CacheHeap.tune();

      assertThat(vm.getVMOption("MaxHeapFreeRatio").getValue()).isEqualTo("10");
      assertThat(vm.getVMOption("G1PeriodicGCInterval").getValue()).isEqualTo("5000");

      vm.setVMOption("MaxHeapFreeRatio", "80");
      CacheHeap.tune();
      assertThat(vm.getVMOption("MaxHeapFreeRatio").getValue()).isEqualTo("80");
    } finally {
      System.clearProperty("trimaran.MinHeapFreeRatio");
      vm.setVMOption("MaxHeapFreeRatio", max);
      vm.setVMOption("MinHeapFreeRatio", min);
      vm.setVMOption("G1PeriodicGCInterval", "0");
    }
  }
}
