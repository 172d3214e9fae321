package dev.trimaran.cache.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StackProbeTest {

  @Test
  void aClassThatTheRuntimeRejectsDisablesTheProbeWithoutAnError() {
    assertThat(StackProbe.hasRoom()).isTrue();
    // The method's argument does not fit in a frame without local variables.
    assertThat(StackProbe.define(0)).isNull();
  }
}
