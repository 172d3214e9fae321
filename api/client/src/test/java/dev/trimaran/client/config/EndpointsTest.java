package dev.trimaran.client.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.client.failure.TrimaranException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KV     | http://a:1/, http://b:2         | a:1,b:2      | false
          KV     | [::1]:1,b:2,                    | [::1]:1,b:2  | false
          KV     | https://a,https://b:2           | a:2379,b:2   | true
          CACHE  | redis://a                       | a:6379       | false
          CACHE  | rediss://a:1,rediss://b:2       | a:1,b:2      | true
          EVENTS | esdb://a:1,b:2?tls=false        | a:1,b:2      | false
          EVENTS | kurrentdb+discover://a/         | a:2113       | true
          """)
  void acceptsTheUrlsOfEachService(Service service, String text, String addresses, boolean tls) {
    Endpoints parsed = Endpoints.parse(service, text);
    assertThat(String.join(",", parsed.addresses())).isEqualTo(addresses);
    assertThat(parsed.isEncrypted()).isEqualTo(tls);
  }

  @Test
  void aUrlCarriesUserDatabaseAndAuthority() {
    assertThat(Endpoints.parse(Service.CACHE, "redis://ann:p%40s+s,@a:1/3"))
        .isEqualTo(
            new Endpoints(
                List.of("a:1"), Credentials.NONE.withLogin("ann", "p@s+s,"), true, Optional.of(3)));
    assertThat(
            Endpoints.parse(Service.EVENTS, "esdb://a:1?tls=true&tlsCaFile=/ca.pem")
                .credentials()
                .tls())
        .contains(ClientTls.DEFAULT.withTrusted(Path.of("/ca.pem")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KV     | redis://:hush@a:1               | which trimaran cache connects to
          KV     | https://a:1,http://b:1          | differ
          KV     | https://root:hush@a:1           | put the user in the credentials
          EVENTS | esdb://u:hush@a?userCertFile=c  | must be given together
          KV     | a:70000                         | between 1 and 65535
          CACHE  | a:0                             | between 1 and 65535
          CACHE  | ann:hush@a:1                    | not host:port
          CACHE  | redis://a,rediss://b            | differ
          EVENTS | esdb://u:hush@a?nodePreference= | nodePreference is not supported
          EVENTS | esdb://a?tlsVerifyCert=false    | always verified
          EVENTS | esdb://a?tls=no                 | true or false
          """)
  void explainsAnInvalidEndpointWithoutRevealingThePassword(
      Service service, String text, String why) {
    assertThatThrownBy(() -> Endpoints.parse(service, text))
        .isInstanceOf(TrimaranException.class)
        .hasMessageContaining(why)
        .hasMessageNotContaining("hush");
  }
}
