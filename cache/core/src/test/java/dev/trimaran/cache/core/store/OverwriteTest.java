package dev.trimaran.cache.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OverwriteTest {

  /** With its slack, an inline record may have room for more than its length field can express. */
  @Test
  void aStringThatOutgrowsAnInlineRecordKeepsItsLength() {
    Stores stores = new Stores(StoreConfig.defaults());
    for (int slightlyLess = 0; slightlyLess <= Records.MOST_SLACK; slightlyLess++) {
      stores.set(slightlyLess, Records.LONGEST_VALUE - slightlyLess);
      long place = stores.set(slightlyLess, Records.LONGEST_VALUE + 1);
      assertThat(stores.keys.length(place)).isEqualTo(Records.LONGEST_VALUE + 1);
    }
  }
}
