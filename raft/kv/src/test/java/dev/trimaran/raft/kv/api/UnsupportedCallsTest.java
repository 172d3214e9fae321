package dev.trimaran.raft.kv.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnsupportedCallsTest {

  private ApiFixture fixture;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  /** No method of etcd 3.4 may return gRPC's generic error for an unknown method. */
  @Test
  void everyMethodOfEtcdIsRegistered() {
    Set<String> names = new HashSet<>();
    fixture
        .api
        .services()
        .forEach(service ->
            service
                .getMethods()
                .forEach(method -> names.add(method.getMethodDescriptor().getFullMethodName())));
    assertThat(names)
        .hasSizeGreaterThanOrEqualTo(46)
        .contains("etcdserverpb.Auth/UserGrantRole", "v3electionpb.Election/Resign");
  }
}
