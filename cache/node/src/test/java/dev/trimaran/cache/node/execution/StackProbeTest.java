package dev.trimaran.cache.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StackProbeTest {

  @Test
  void aClassThatTheRuntimeRejectsDisablesTheProbeWithoutAnError() {
    assertThat(StackProbe.hasRoom()).isTrue();
    // A frame without local variables is invalid.
    assertThat(StackProbe.define(0)).isNull();
  }
}
