package dev.trimaran.chaos.process.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyLedgerTest {

  private final KeyLedger ledger = new KeyLedger("k");

  @Test
  void aLostWriteIsAViolationUnlessTheLevelAllowsIt() {
    ledger.acknowledged("a", 1);
    ledger.acknowledged("b", 1);
    assertThat(ledger.violations(List.of("b"), false))
        .containsExactly("k: 1 acknowledged writes are lost, such as a");
    assertThat(ledger.violations(List.of("b"), true)).isEmpty();
    assertThat(ledger.lost(List.of("b"))).isEqualTo(1);
  }

  @Test
  void noLevelAllowsDuplicatesOrRejectedWrites() {
    ledger.acknowledged("a", 1);
    assertThat(ledger.violations(List.of("a", "a", "x"), true))
        .containsExactly(
            "k: 1 writes were applied twice, such as a",
            "k: 1 rejected writes were applied, such as x");
  }
}
