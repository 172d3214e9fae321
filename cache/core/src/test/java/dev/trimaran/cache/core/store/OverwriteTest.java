package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OverwriteTest {

  /** Spare capacity can make an inline record larger than the maximum of its length field. */
  @Test
  void aStringThatOutgrowsAnInlineRecordKeepsItsLength() {
    Stores stores = new Stores(StoreConfig.defaults());
    stores.keys.resize(stores.set(1, 10), Records.MAX_INLINE_VALUE); // growing adds the slack
    long place = stores.set(1, Records.MAX_INLINE_VALUE + 1);
    assertThat(stores.keys.length(place)).isEqualTo(Records.MAX_INLINE_VALUE + 1);
  }
}
