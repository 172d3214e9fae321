package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.kv.api.config.HistoryRetention;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EtcdFlagsTest {

  /** All flags of etcd 3.4.23 with their defaults, except the flag for the configuration file. */
  private static final String ALL =
      """
      --name=default
      --data-dir=default.etcd
      --wal-dir=
      --snapshot-count=100000
      --heartbeat-interval=100
      --election-timeout=1000
      --initial-election-tick-advance=true
      --listen-peer-urls=http://localhost:2380
      --listen-client-urls=http://localhost:2379
      --max-snapshots=5
      --max-wals=5
      --quota-backend-bytes=0
      --backend-batch-interval=
      --backend-batch-limit=0
      --max-txn-ops=128
      --max-request-bytes=1572864
      --max-concurrent-streams=4294967295
      --grpc-keepalive-min-time=5s
      --grpc-keepalive-interval=2h
      --grpc-keepalive-timeout=20s
      --initial-advertise-peer-urls=http://localhost:2380
      --initial-cluster=default=http://localhost:2380
      --initial-cluster-state=new
      --initial-cluster-token=etcd-cluster
      --advertise-client-urls=http://localhost:2379
      --discovery=
      --discovery-fallback=proxy
      --discovery-proxy=
      --discovery-srv=
      --discovery-srv-name=
      --strict-reconfig-check=true
      --pre-vote=false
      --auto-compaction-retention=0
      --auto-compaction-mode=periodic
      --enable-v2=false
      --cert-file=
      --key-file=
      --client-cert-auth=false
      --client-crl-file=
      --client-cert-allowed-hostname=
      --trusted-ca-file=
      --auto-tls=false
      --peer-cert-file=
      --peer-key-file=
      --peer-client-cert-auth=false
      --peer-trusted-ca-file=
      --peer-cert-allowed-cn=
      --peer-cert-allowed-hostname=
      --peer-auto-tls=false
      --peer-crl-file=
      --cipher-suites=
      --cors=*
      --host-whitelist=*
      --auth-token=simple
      --bcrypt-cost=10
      --auth-token-ttl=300
      --enable-pprof=false
      --metrics=basic
      --listen-metrics-urls=
      --logger=capnslog
      --log-outputs=default
      --log-level=info
      --proxy=off
      --proxy-failure-wait=5000
      --proxy-refresh-interval=30000
      --proxy-dial-timeout=1000
      --proxy-write-timeout=5000
      --proxy-read-timeout=0
      --experimental-initial-corrupt-check=false
      --experimental-corrupt-check-time=0s
      --experimental-enable-v2v3=
      --experimental-backend-bbolt-freelist-type=array
      --experimental-enable-lease-checkpoint=false
      --experimental-compaction-batch-limit=1000
      --experimental-peer-skip-client-san-verification=false
      --experimental-watch-progress-notify-interval=10m
      --experimental-warning-apply-duration=100ms
      --force-new-cluster=false
      --debug=false
      --log-package-levels=
      --enable-grpc-gateway=true
      --unsafe-no-fsync=false
      --experimental-enable-lease-checkpoint-persist=false
      """;

  /** The flags that etcd 3.5 and 3.6 added, with their defaults. */
  private static final String LATER =
      """
      --auto-compaction-retention=0
      --backend-bbolt-freelist-type=map
      --bootstrap-defrag-threshold-megabytes=0
      --client-cert-file=
      --client-key-file=
      --compact-hash-check-time=1m
      --compaction-batch-limit=1000
      --compaction-sleep-interval=10ms
      --corrupt-check-time=0s
      --discovery-cacert=
      --discovery-cert=
      --discovery-dial-timeout=2s
      --discovery-endpoints=
      --discovery-fallback=exit
      --discovery-insecure-skip-tls-verify=false
      --discovery-insecure-transport=true
      --discovery-keepalive-time=2s
      --discovery-keepalive-timeout=6s
      --discovery-key=
      --discovery-password=
      --discovery-request-timeout=5s
      --discovery-token=
      --discovery-user=
      --distributed-tracing-address=localhost:4317
      --distributed-tracing-instance-id=
      --distributed-tracing-sampling-rate=0
      --distributed-tracing-service-name=etcd
      --downgrade-check-time=5s
      --enable-distributed-tracing=false
      --enable-log-rotation=false
      --experimental-bootstrap-defrag-threshold-megabytes=0
      --experimental-compact-hash-check-enabled=false
      --experimental-compact-hash-check-time=1m
      --experimental-compaction-sleep-interval=10ms
      --experimental-distributed-tracing-address=localhost:4317
      --experimental-distributed-tracing-instance-id=
      --experimental-distributed-tracing-sampling-rate=0
      --experimental-distributed-tracing-service-name=etcd
      --experimental-downgrade-check-time=5s
      --experimental-enable-distributed-tracing=false
      --experimental-max-learners=1
      --experimental-memory-mlock
      --experimental-snapshot-catchup-entries=5000
      --experimental-stop-grpc-service-on-defrag
      --experimental-txn-mode-write-with-shared-buffer=true
      --experimental-warning-unary-request-duration=300ms
      --feature-gates=
      --listen-client-http-urls=
      --log-format=json
      --log-rotation-config-json={"maxsize": 100, "maxage": 0}
      --logger=zap
      --max-learners=1
      --memory-mlock
      --peer-client-cert-file=
      --peer-client-key-file=
      --peer-skip-client-san-verification=false
      --pre-vote=true
      --raft-read-timeout=5s
      --raft-write-timeout=5s
      --self-signed-cert-validity=1
      --snapshot-catchup-entries=5000
      --socket-reuse-address=false
      --socket-reuse-port=false
      --tls-max-version=
      --tls-min-version=TLS1.2
      --v2-deprecation=not-yet
      --warning-apply-duration=100ms
      --warning-unary-request-duration=300ms
      --watch-progress-notify-interval=10m
      """;

  private static ResolvedSettings resolve(String... words) {
    return ResolvedSettings.of(Dialect.ETCD, List.of(words), Map.of());
  }

  private static Duration notices(String interval) {
    String flag = "--experimental-watch-progress-notify-interval";
    return ConfigReader.read(resolve(flag, interval)).client().progressInterval();
  }

  @Test
  void everyFlagOfEtcdMayBeGivenWithItsDefault() {
    ServerConfig config = ConfigReader.read(resolve(ALL.split("\n")));
    assertThat(config.member().name()).isEqualTo("default");
    assertThat(config.client().progressInterval()).isEqualTo(Duration.ofMinutes(10));
    ServerConfig later = ConfigReader.read(resolve(LATER.split("\n")));
    assertThat(later.store().retention()).isEqualTo(new HistoryRetention.All());
    assertThat(later.log().json()).isTrue();
  }

  private static HistoryRetention retention(String mode, String retention) {
    return ConfigReader.read(
            resolve("--auto-compaction-mode", mode, "--auto-compaction-retention", retention))
        .store()
        .retention();
  }

  @Test
  void parsesAutoCompactionRetentionAsEtcdDoes() {
    assertThat(retention("periodic", "8"))
        .isEqualTo(new HistoryRetention.Period(Duration.ofHours(8)));
    assertThat(retention("periodic", "30m"))
        .isEqualTo(new HistoryRetention.Period(Duration.ofMinutes(30)));
    assertThat(retention("periodic", "1h30m"))
        .isEqualTo(new HistoryRetention.Period(Duration.ofMinutes(90)));
    assertThat(retention("periodic", "0")).isEqualTo(new HistoryRetention.All());
    assertThat(retention("periodic", "0s")).isEqualTo(new HistoryRetention.All());
    assertThat(retention("revision", "1000")).isEqualTo(new HistoryRetention.Revisions(1000));
    assertThat(retention("revision", "0")).isEqualTo(new HistoryRetention.All());
    assertThatThrownBy(() -> retention("revision", "5m"))
        .hasMessageContaining("--auto-compaction-retention is '5m'; expected a number");
    assertThatThrownBy(() -> retention("periodic", "-1"))
        .hasMessageContaining("--auto-compaction-retention is '-1'");
    assertThatThrownBy(() -> retention("hourly", "1"))
        .hasMessageContaining("--auto-compaction-mode is 'hourly'");
  }

  /** Uses variables as Helm charts and Compose files set them, including empty values. */
  @Test
  void variablesAreReadAsEtcdReadsThem() {
    Map<String, String> variables =
        Map.of(
            "ETCD_AUTO_COMPACTION_MODE", "revision",
            "ETCD_AUTO_COMPACTION_RETENTION", "1000",
            "ETCD_INITIAL_CLUSTER_TOKEN", "",
            "ETCD_CLIENT_CERT_AUTH", "False",
            "ETCD_LOG_LEVEL", "panic",
            "ETCD_ENABLE_V2", "true",
            "ETCD_CERT_FILE", "");
    ResolvedSettings resolution = ResolvedSettings.of(Dialect.ETCD, List.of(), variables);
    ServerConfig config = ConfigReader.read(resolution);
    assertThat(config.store().retention()).isEqualTo(new HistoryRetention.Revisions(1000));
    assertThat(config.cluster().token()).isEqualTo("etcd-cluster");
    assertThat(config.log().level()).isEqualTo("error");
    assertThat(resolution.warnings())
        .containsExactly("these options are accepted but have no effect: ETCD_ENABLE_V2");
  }

  @Test
  void listsIgnoredOptionsInOneWarning() {
    assertThat(
            resolve("--experimental-initial-corrupt-check", "--name=n", "--max-wals", "3")
                .warnings())
        .containsExactly(
            "these options are accepted but have no effect: --experimental-initial-corrupt-check,"
                + " --max-wals");
    assertThat(
            ResolvedSettings.of(Dialect.ETCD, List.of(), Map.of("ETCD_MAX_WALS", "3")).warnings())
        .containsExactly("these options are accepted but have no effect: ETCD_MAX_WALS");
    assertThat(resolve("--name=n").warnings()).isEmpty();
  }

  @Test
  void rejectsFlagsThatEnableUnsupportedFeatures() {
    for (String flag :
        List.of(
            "--proxy=on",
            "--discovery=http://127.0.0.1:1",
            "--experimental-enable-v2v3=/v2",
            "--discovery-insecure-skip-tls-verify")) {
      assertThatThrownBy(() -> resolve(flag))
          .hasMessageContaining(flag.split("=")[0] + " is not supported");
    }
  }

  @Test
  void parsesTheProgressNotifyIntervalAsEtcdDoes() {
    assertThat(notices("5s")).isEqualTo(Duration.ofSeconds(5));
    assertThat(notices("1h2m3.5s")).isEqualTo(Duration.ofMillis(3_723_500));
    assertThat(notices("0")).isEqualTo(Duration.ofMinutes(10));
    assertThat(notices("1ms")).isEqualTo(Duration.ofMillis(100));
    assertThatThrownBy(() -> notices("5"))
        .hasMessage(
            "--experimental-watch-progress-notify-interval is '5'; expected a duration, such as 500ms,"
                + " 10s or 1h30m");
    assertThatThrownBy(() -> notices("-5s")).hasMessageContaining("expected a duration");
  }
}
