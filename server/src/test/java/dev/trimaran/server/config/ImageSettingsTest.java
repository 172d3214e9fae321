package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.server.config.ServerConfig.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Translates the commands and variables of other container images. No file or port is opened. */
class ImageSettingsTest {

  /**
   * @param variables {@code NAME=value} pairs, separated by semicolons
   */
  private static ImageSettings image(String command, String variables) {
    return image(command, variables, Path.of("missing"));
  }

  private static ImageSettings image(String command, String variables, Path root) {
    Map<String, String> environment = new HashMap<>();
    for (String variable : variables.isEmpty() ? new String[0] : variables.split(";", -1)) {
      String[] parts = variable.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
    return ImageSettings.of(
        command.isEmpty() ? List.of() : List.of(command.split(" ", -1)),
        environment,
        new ImageVolumes(root));
  }

  private static ServerConfig config(String command, String variables) {
    return ConfigReader.read(image(command, variables).settings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''|''|CLIENT_LISTEN|127.0.0.1:2379
          ''|REDIS_PORT=tcp://10.0.0.1:6379;REDIS_SERVICE_HOST=h;REDIS_PORT_6379_TCP_PORT=6379|ROLES|kv
          server --roles events|REDIS_PASSWORD=p|ROLES|events
          ''|TRIMARAN_ROLES=events;REDIS_PASSWORD=p|DATA_DIR|/data
          /usr/local/bin/etcd --name a|''|NAME|a
          ''|ETCD_DATA_DIR=/etcd-data|DATA_DIR|/etcd-data
          ''|ETCD_NAME=a|CLIENT_LISTEN|http://127.0.0.1:2379
          ''|ALLOW_NONE_AUTHENTICATION=yes|CLIENT_LISTEN|http://0.0.0.0:2379
          ''|ALLOW_NONE_AUTHENTICATION=no|CLIENT_LISTEN|http://127.0.0.1:2379
          ''|ETCD_ROOT_PASSWORD=p|CLIENT_LISTEN|http://0.0.0.0:2379
          ''|ETCD_ROOT_PASSWORD=p|AUTH_ROOT_PASSWORD|p
          --tls-port 1 --port 0 --tls-cert-file c --tls-key-file k --tls-ca-cert-file a|''|CACHE_TLS_CA|a
          ''|REDIS_PASSWORD=p;REDIS_PORT_NUMBER=7000|CACHE_LISTEN|0.0.0.0:7000
          ''|REDIS_PASSWORD=p|SECURITY_INSECURE_BIND|false
          ''|ALLOW_EMPTY_PASSWORD=yes|CACHE_APPEND_ONLY|true
          ''|REDIS_ALLOW_REMOTE_CONNECTIONS=no|CACHE_LISTEN|127.0.0.1:6379
          ''|REDIS_PASSWORD=p;REDIS_RDB_POLICY=900#1 60#5|CACHE_SAVE|900 1 60 5
          ''|REDIS_PASSWORD=p;TRIMARAN_CACHE_APPEND_ONLY=false|CACHE_APPEND_ONLY|false
          ''|REDIS_ARGS=--requirepass "a b" --save ""|CACHE_PASSWORD|a b
          ''|REDIS_ARGS=--requirepass "a b" --save ""|CACHE_SAVE|''
          redis-server --protected-mode no --save 60 1|''|CACHE_SAVE|60 1
          redis-server --maxmemory 1mb|REDIS_PASSWORD=p|CACHE_MAX_MEMORY_POLICY|noeviction
          redis-server|REDIS_PASSWORD=p|CACHE_DIR|/data
          --appendonly yes|REDIS_PASSWORD=p|CACHE_APPEND_ONLY|true
          --appendonly yes|ALLOW_EMPTY_PASSWORD=yes|CACHE_DIR|/bitnami/redis/data
          --maxmemory 1mb --protected-mode no|''|CACHE_MAX_MEMORY|1mb
          --save 900 1 --save 60 5|REDIS_PASSWORD=p|CACHE_SAVE|900 1 60 5
          valkey-server --port 7000|REDIS_PASSWORD=p|CACHE_LISTEN|0.0.0.0:7000
          valkey-server|VALKEY_EXTRA_FLAGS=--requirepass p|CACHE_PASSWORD|p
          ''|VALKEY_EXTRA_FLAGS=--requirepass p|CACHE_DIR|/data
          ''|VALKEY_PASSWORD=p;VALKEY_REPLICATION_MODE=primary|CACHE_PASSWORD|p
          ''|VALKEY_PASSWORD=p;REDIS_PASSWORD=p;VALKEY_URL=a;REDIS_URL=b|CACHE_PASSWORD|p
          ''|VALKEY_PORT=tcp://10.0.0.1:6379;VALKEY_SERVICE_HOST=h|ROLES|kv
          --insecure|REDIS_PASSWORD=p|ROLES|events
          --name a --listen-client-urls http://127.0.0.1:1|''|NAME|a
          --roles events --insecure-bind|''|ROLES|events
          --insecure --run-projections=All|''|EVENTS_LISTEN|0.0.0.0:2113
          ''|EVENTSTORE_INSECURE=True|DATA_DIR|/var/lib/eventstore/trimaran
          --insecure|EVENTSTORE_AdvertiseNodePortToClientAs=21;HOSTNAME=h|EVENTS_ADVERTISE|h:21
          """)
  void mapsContainerOptionsToSettings(
      String command, String variables, Setting setting, String text) {
    ResolvedSettings settings = image(command, variables).settings();
    assertThat(settings.text(setting)).isEqualTo(text);
    assertThat(ConfigReader.read(settings).roles()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sh|''|command must be etcd
          ''|ETCD_NAME=a;REDIS_PASSWORD=hush|variables for [ETCD, REDIS]
          ''|ETCD_ROOT_PASSWORD=hush;ETCD_ROOT_PASSWORD_FILE=f|set only one of them
          --tls-port 1|REDIS_PASSWORD=hush|add --port 0
          --tls-port 1 --port 0|REDIS_PASSWORD=hush|--tls-port needs --tls-cert-file
          redis-server|''|no password is required
          ''|ALLOW_EMPTY_PASSWORD=no|no password is required
          ''|ALLOW_EMPTY_PASSWORD=perhaps|expected yes or no
          redis-server --requirepass hush|''|set REDIS_PASSWORD
          redis-server /etc/redis.conf|''|does not read a configuration file
          --appendonly yes|''|no password is required
          --requirepass hush|''|set REDIS_PASSWORD
          --hz 20|REDIS_PASSWORD=hush|--hz is not supported
          /etc/redis.conf|''|does not read a configuration file
          redis-server --masterauth hush|''|--masterauth is not supported
          ''|REDIS_PASSWORD=hush;REDIS_REPLICATION_MODE=slave|TRIMARAN_CACHE_SHARDS
          ''|REDIS_PASSWORD=hush;REDIS_DISABLE_COMMANDS=FLUSHALL|users.acl
          ''|REDIS_PASSWORD=hush;REDIS_TLS_ENABLED=yes|needs REDIS_TLS_CERT_FILE
          ''|VALKEY_PASSWORD=hush;VALKEY_TLS_ENABLED=yes|needs VALKEY_TLS_CERT_FILE
          ''|VALKEY_PASSWORD=hush;VALKEY_PRIMARY_HOST=a|VALKEY_PRIMARY_HOST is not supported
          ''|VALKEY_PASSWORD=hush;VALKEY_OVERRIDES_FILE=a|VALKEY_EXTRA_FLAGS
          ''|VALKEY_PASSWORD=hush;REDIS_PASSWORD=hush2|REDIS_PASSWORD and VALKEY_PASSWORD
          ''|KURRENTDB_NODE_PORT=2113|KURRENTDB_INSECURE=true
          --insecure --cluster-size 3 --gossip-seed a:2113|''|list all other nodes as seeds
          """)
  void rejectsInvalidOptionsWithoutLeakingSecrets(
      String command, String variables, String message) {
    assertThatThrownBy(() -> config(command, variables))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hush");
  }

  @Test
  void aFlagOfRedisAndItsValueMayBeOneArgument() {
    List<String> words = List.of("--maxmemory 1mb", "--save \"\"");
    ResolvedSettings settings = ImageSettings.of(words, Map.of("REDIS_PASSWORD", "p")).settings();
    assertThat(settings.text(Setting.CACHE_MAX_MEMORY)).isEqualTo("1mb");
    assertThat(settings.text(Setting.CACHE_SAVE)).isEmpty();
  }

  @Test
  void allNodesOfKurrentDbMakeTheSameCluster() {
    String node = "KURRENTDB_CLUSTER_SIZE=3;KURRENTDB_REPLICATION_IP=";
    ServerConfig first =
        config("--insecure --gossip-seed 10.0.0.3:2113,10.0.0.2:2113", node + "10.0.0.1");
    ServerConfig second =
        config("--insecure --gossip-seed 10.0.0.1:2113,10.0.0.3:2113", node + "10.0.0.2");
    assertThat(first.cluster().members()).hasSize(3).isEqualTo(second.cluster().members());
    assertThat(second.member().peerListen()).isEqualTo(new HostPort("10.0.0.2", 1112));
  }

  @Test
  void aSecureClusterOfKurrentDbUsesItsCertificatesBetweenNodes(@TempDir Path directory)
      throws IOException {
    var ca = CertificateAuthority.create("root");
    Path roots = Files.createDirectory(directory.resolve("ca"));
    Path root = ca.credential().write(roots, "ca").certificate();
    var own = ca.issue(CertificateRequest.node("eventstoredb-node")).write(directory, "node");
    String variables =
        "KURRENTDB_CLUSTER_SIZE=2;KURRENTDB_GOSSIP_SEED=b:2113;HOSTNAME=a"
            + (";KURRENTDB_CERTIFICATE_FILE=" + own.certificate())
            + (";KURRENTDB_CERTIFICATE_PRIVATE_KEY_FILE=" + own.key());
    assertThatThrownBy(() -> config("", variables)).hasMessageContaining("TRUSTED_ROOT");
    String secure = variables + ";KURRENTDB_TRUSTED_ROOT_CERTIFICATES_PATH=" + roots;
    TlsConfig peers = config("", secure).security().peers().orElseThrow();
    assertThat(peers.authorities()).contains(root);
    assertThat(peers.names()).containsExactly("CN:eventstoredb-node");
    // Release 0.2.0 ran such a cluster with this setting, and does not support TLS between peers.
    assertThat(config("", secure + ";TRIMARAN_INSECURE_BIND=true").security().peers()).isEmpty();
  }

  @ParameterizedTest
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the image has Linux's paths")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --port 1|REDIS_PASSWORD=p|/bitnami|''|/bitnami/redis/data|true|''
          --port 1|REDIS_PASSWORD=p|/data|''|/data|true|''
          --port 1|REDIS_PASSWORD=p|/data|data/cache-1.log|/data|true|''
          --port 1|REDIS_PASSWORD=p|/data|data/cache-1.snapshot|/data|false|''
          --port 1|REDIS_PASSWORD=p|/data /bitnami|data/a bitnami/redis/data/a|/data|false|has data
          ''|REDIS_PASSWORD=p|/data|data/cache-1.snapshot|/data|true|''
          ''|REDIS_PASSWORD=p|/data /bitnami|data/a|/bitnami/redis/data|true|/data has data
          ''|REDIS_PASSWORD=p|''|''|/bitnami/redis/data|true|not on a volume
          --dir /other|REDIS_PASSWORD=p|/data|other/a|/other|false|/other is not on a volume
          redis-server|REDIS_PASSWORD=p|/bitnami|''|/bitnami/redis/data|false|''
          ''|VALKEY_PASSWORD=p|/bitnami|''|/bitnami/valkey/data|true|''
          ''|ALLOW_EMPTY_PASSWORD=yes|/bitnami/valkey/data|''|/bitnami/valkey/data|true|''
          --port 1|VALKEY_PASSWORD=p|/bitnami|bitnami/redis/data/a|/bitnami/redis/data|true|''
          --port 1|''|/data /bitnami|''|/data|false|''
          ''|ETCD_NAME=a|/bitnami/etcd|''|/bitnami/etcd/data|false|''
          ''|ALLOW_NONE_AUTHENTICATION=yes|/data|''|/data|false|''
          --insecure|''|/var/lib/eventstore|''|/var/lib/eventstore/trimaran|false|''
          ''|EVENTSTORE_INSECURE=true|/var/lib/kurrentdb|''|/var/lib/kurrentdb/trimaran|false|''
          server|''|/bitnami|''|/data|false|/data is not on a volume
          """)
  void dataLandsOnTheVolume(
      String command,
      String variables,
      String volumes,
      String files,
      String directory,
      String appendOnly,
      String warning,
      @TempDir Path root)
      throws IOException {
    var mounts = new StringBuilder("1 0 0:1 / / rw - overlay overlay rw\n");
    for (String volume : volumes.isEmpty() ? new String[0] : volumes.split(" ", -1)) {
      mounts.append("2 1 0:2 /v " + volume + " rw - ext4 /dev/a rw\n");
    }
    Files.writeString(
        Files.createDirectories(root.resolve("proc/self")).resolve("mountinfo"), mounts);
    for (String file : files.isEmpty() ? new String[0] : files.split(" ", -1)) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.createFile(root.resolve(file));
    }
    ImageSettings image = image(command, variables, root);
    assertThat(image.directory()).isEqualTo(directory);
    assertThat(image.settings().text(Setting.CACHE_APPEND_ONLY)).isEqualTo(appendOnly);
    assertThat(image.settings().warnings())
        .hasSize(warning.isEmpty() ? 0 : 1)
        .allMatch(text -> text.contains(warning));
  }

  @Test
  void aCertificateEnablesAuthenticationAndIgnoredOptionsAreReported() {
    ImageSettings image =
        image(
            "--certificate-file c --certificate-private-key-file k",
            "KURRENTDB_DEFAULT_ADMIN_PASSWORD=hush;KURRENTDB_DEFAULT_OPS_PASSWORD=hush2;"
                + "KURRENTDB_MEM_DB=true");
    ServerConfig config = ConfigReader.read(image.settings());
    assertThat(config.roles()).containsExactly(Role.EVENTS);
    assertThat(config.security().events().orElseThrow().identity())
        .contains(new Identity(Path.of("c"), Path.of("k")));
    assertThat(config.events().authentication()).isTrue();
    assertThat(image.settings().text(Setting.EVENTS_ADMIN_PASSWORD)).isEqualTo("hush");
    assertThat(config.events().opsPassword()).contains(new ServerConfig.Secret("hush2"));
    assertThat(image.settings().describe()).doesNotContain("hush");
    assertThat(image.settings().warnings())
        .containsExactly(
            "these options are accepted but have no effect: environment KURRENTDB_MEM_DB");
  }
}
