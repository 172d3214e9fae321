package dev.trimaran.base.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DnsChannelsTest {
  @ParameterizedTest
  @ValueSource(strings = {"[::1]:2113", "shop_events_1:2113"})
  void usesAValidAddressAsTheChannelAuthority(String address) {
    assertThat(
            DnsChannels.builder(address, InsecureChannelCredentials.create())
                .build()
                .shutdownNow()
                .authority())
        .isEqualTo(address);
  }
}
