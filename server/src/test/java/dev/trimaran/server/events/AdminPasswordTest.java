package dev.trimaran.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.testsupport.Await;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the initial admin password in a cluster whose nodes all read it from a file. */
@Tag("slow")
final class AdminPasswordTest {

  @TempDir Path directory;

  private static boolean logsIn(InProcessCluster store, int node, String password) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8)));
    var users =
        UsersGrpc.newBlockingStub(store.channel(node, Port.EVENTS))
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    var admin = DetailsReq.Options.newBuilder().setLoginName("admin");
    try {
      return users.details(DetailsReq.newBuilder().setOptions(admin).build()).hasNext();
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).isEqualTo(Code.UNAUTHENTICATED);
      return false;
    }
  }

  private static void assertAllAccept(InProcessCluster store, String password) {
    for (int node : List.of(1, 2, 3)) {
      Await.asserted(() -> assertThat(logsIn(store, node, password)).as("n%s", node).isTrue());
    }
  }

  private String file(String password) throws Exception {
    return "--events-admin-password-file="
        + Files.writeString(directory.resolve(password), password + "\r\n");
  }

  @Test
  void theAdminPasswordIsSetOnlyAtTheFirstStart() throws Exception {
    String on = "--events-authentication=on";
    InProcessCluster first = new InProcessCluster(directory, 3, "--roles=events", on, file("own"));
    try (first) {
      first.startAll();
      assertAllAccept(first, "own");
      assertThat(logsIn(first, 2, "changeit")).isFalse();
    }
    try (InProcessCluster second = first.startAll(file("another"))) {
      assertAllAccept(second, "own");
      assertThat(logsIn(second, 3, "another")).isFalse();
    }
  }
}
