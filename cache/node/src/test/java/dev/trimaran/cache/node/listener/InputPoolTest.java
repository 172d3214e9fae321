package dev.trimaran.cache.node.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.trimaran.cache.core.protocol.resp.Input;
import org.junit.jupiter.api.Test;

/** Tests which input buffers the pool retains for reuse. */
final class InputPoolTest {

  private final InputPool inputs = new InputPool(HeapShare.whole());

  @Test
  void anInputBufferIsReused() {
    Input input = inputs.borrow();
    inputs.release(input);
    assertSame(input, inputs.borrow());
  }

  @Test
  void trimmingDiscardsIdleBuffers() {
    lend(10);
    inputs.trim();
    lend(3);
    inputs.trim();
    assertEquals(3, inputs.size());
    inputs.trim();
    assertEquals(0, inputs.size());
  }

  @Test
  void thePoolSizeIsBounded() {
    lend(100);
    assertEquals(64, inputs.size());
  }

  @Test
  void reusesTheArrayOfALongRequestOnlyForAnotherLongRequest() {
    Input input = inputs.borrow();
    inputs.enlarge(input, 400_000);
    byte[] array = input.array();
    inputs.release(input);
    Input next = inputs.borrow();
    assertNotSame(array, next.array());
    inputs.enlarge(next, 400_100);
    assertSame(array, next.array());
    inputs.release(next);
    inputs.trim();
    assertEquals(1, inputs.size());
  }

  @Test
  void allocatesNothingInAdvanceWhileConnectionsHoldMuchMemory() {
    inputs.count(HeapShare.whole().spareBytes());
    Input input = inputs.borrow();
    byte[] array = input.array();
    inputs.enlarge(input, 400_000);
    assertSame(array, input.array());
  }

  private void lend(int count) {
    Input[] lent = new Input[count];
    for (int i = 0; i < count; i++) {
      lent[i] = inputs.borrow();
    }
    for (Input input : lent) {
      inputs.release(input);
    }
  }
}
