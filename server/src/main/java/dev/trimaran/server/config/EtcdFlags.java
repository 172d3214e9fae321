package dev.trimaran.server.config;

import java.util.Map;

/** The flags of etcd 3.4 to 3.6 that have no corresponding setting in Trimaran. */
final class EtcdFlags {

  /**
   * Boolean flags that are ignored, because they control features that Trimaran either does not
   * have or always enables.
   */
  private static final String SWITCHES_WITHOUT_EFFECT =
      """
      debug enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof
      enable-v2 experimental-compact-hash-check-enabled experimental-enable-distributed-tracing
      experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist
      experimental-initial-corrupt-check experimental-memory-mlock
      experimental-peer-skip-client-san-verification experimental-stop-grpc-service-on-defrag
      experimental-txn-mode-write-with-shared-buffer initial-election-tick-advance memory-mlock
      peer-skip-client-san-verification pre-vote socket-reuse-address socket-reuse-port
      strict-reconfig-check unsafe-no-fsync
      """;

  private static final String VALUES_WITHOUT_EFFECT =
      """
      backend-batch-interval backend-batch-limit backend-bbolt-freelist-type
      bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit
      compaction-sleep-interval corrupt-check-time cors discovery-dial-timeout discovery-fallback
      discovery-keepalive-time discovery-keepalive-timeout discovery-request-timeout
      distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate
      distributed-tracing-service-name downgrade-check-time experimental-backend-bbolt-freelist-type
      experimental-bootstrap-defrag-threshold-megabytes experimental-compact-hash-check-time
      experimental-compaction-batch-limit experimental-compaction-sleep-interval
      experimental-corrupt-check-time experimental-distributed-tracing-address
      experimental-distributed-tracing-instance-id experimental-distributed-tracing-sampling-rate
      experimental-distributed-tracing-service-name experimental-downgrade-check-time
      experimental-max-learners experimental-snapshot-catchup-entries
      experimental-warning-apply-duration experimental-warning-unary-request-duration feature-gates
      grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout host-whitelist
      log-output log-outputs log-package-levels log-rotation-config-json logger max-learners
      max-snapshots max-wals metrics proxy-dial-timeout proxy-failure-wait proxy-read-timeout
      proxy-refresh-interval proxy-write-timeout raft-read-timeout raft-write-timeout
      snapshot-catchup-entries v2-deprecation wal-dir warning-apply-duration
      warning-unary-request-duration
      """;

  /**
   * Boolean flags for unsupported features. Ignoring them would be unsafe, so they are rejected
   * unless their value disables the feature.
   */
  private static final String UNSUPPORTED_SWITCHES =
      """
      discovery-insecure-skip-tls-verify
      """;

  private static final String UNSUPPORTED_VALUES =
      """
      config-file discovery discovery-cacert discovery-cert discovery-endpoints discovery-key
      discovery-password discovery-proxy discovery-srv discovery-srv-name discovery-token
      discovery-user experimental-enable-v2v3
      """;

  private EtcdFlags() {}

  static void addTo(Map<String, FlagKind> flags) {
    add(flags, SWITCHES_WITHOUT_EFFECT, new FlagKind.Ignored(true));
    add(flags, VALUES_WITHOUT_EFFECT, new FlagKind.Ignored(false));
    add(flags, UNSUPPORTED_SWITCHES, new FlagKind.Unsupported(true, "false"));
    add(flags, UNSUPPORTED_VALUES, new FlagKind.Unsupported(false, ""));
    flags.put("discovery-insecure-transport", new FlagKind.Unsupported(true, "true"));
    flags.put("proxy", new FlagKind.Unsupported(false, "off"));
  }

  private static void add(Map<String, FlagKind> flags, String names, FlagKind meaning) {
    for (String name : names.strip().split("\\s+")) {
      flags.put(name, meaning);
    }
  }
}
