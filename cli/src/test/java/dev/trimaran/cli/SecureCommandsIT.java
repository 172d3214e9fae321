package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.operations.format.BackupManifest.Contents;
import dev.trimaran.operations.format.ClusterBackup;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client subcommands against a secure cluster, as its owner and as a remote user. */
@Tag("slow")
class SecureCommandsIT {

  private final SoftAssertions softly = new SoftAssertions();

  @TempDir private Path files = Path.of("");

  @AutoClose private final ProcessCluster cluster;

  SecureCommandsIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private void expect(Invocation ran, String line, int exit, String text) {
    softly
        .assertThat(ran.exit() + " " + ran.out() + ran.err())
        .as(line)
        .startsWith(exit + " ")
        .contains(text);
    if (exit == 0) {
      softly.assertThat(ran.out() + ran.err()).as(line).doesNotContain("unreachable", "denied");
    }
  }

  private void local(String line, String text) {
    expect(cluster.attempt(line), line, 0, text);
  }

  /** Runs a command without {@code --dir}, so that it cannot find the cluster's files. */
  private void remote(String line, int exit, String text) {
    expect(Invocation.of(line + " --timeout 30"), line, exit, text);
  }

  @Test
  void allSubcommandsWorkAndExplainRejections() throws IOException {
    cluster.create("up --secure --nodes 3");
    LocalCredentials own = LocalCredentials.in(cluster.directory).orElseThrow();
    String store = endpointOption(Service.KV);
    String cache = endpointOption(Service.CACHE);
    String events = endpointOption(Service.EVENTS);
    Path projection = writeProjection();

    local("kv put k v", "OK");
    local("kv watch k --rev 1 --max-events 1", "PUT");
    expect(cluster.attempt("kv get shop/"), "kv get shop/", 4, "add --prefix");
    local("kv lease grant 60", "60");
    local("cache set k v", "OK");
    local("ring show", "n3");
    local("stream append s T {}", "s");
    local("sub create s readers", "OK");
    local("sub list", "readers");
    String database = " --db jdbc:sqlite:" + files.resolve("p.db");
    local("proj run " + projection + " --once --timeout 30" + database, "has processed all events");
    local("member list", "3 voters");
    local("status", "EVENT STORE");
    local("backup --cache --to " + files.resolve("local"), "complete");
    local("backup --cache --to " + files.resolve("discovered") + store, "complete");
    local("kv get k" + store, "v");
    local("cache get k" + cache, "v");
    local("stream read s" + events, "T");

    String ca = " --tls-ca " + own.authority();
    String tls = ca + " --tls-cert " + own.certificate() + " --tls-key " + own.key();
    String root = " --user root --password-file " + own.file(Password.KV);
    String admin = " --user admin --password-file " + own.file(Password.EVENTS);
    remote("kv put k w" + store + tls + root, 0, "OK");
    remote("kv watch k --rev 1 --max-events 1" + store + tls + root, 0, "PUT");
    remote("status" + store + tls + root, 0, "LEADER");
    remote("member list" + store + tls + root, 0, "3 voters");
    remote("member list" + events + tls + admin, 0, "3 voters");
    remote(
        "backup --to "
            + files.resolve("remote")
            + tls
            + store
            + root.replace("--", "--kv-")
            + events.replace("--", "--events-")
            + admin
            + cache.replace("--", "--cache-")
            + " --cache-password-file "
            + own.file(Password.CACHE),
        0,
        "complete");

    assertBackupNeedsOneAddressAndOneFile(store, own);
    assertUsersCanBeManaged(events + tls);
    assertPaddedPasswordsWork(store + tls, cache + tls, events + tls);
    String wrong = " --password-file " + Files.writeString(files.resolve("wrong"), "mistyped");
    remote("kv put k v" + store + tls + " --user root" + wrong, 6, "authentication failed");
    remote("status" + store + tls + " --user root" + wrong, 6, "authentication failed");
    remote("cache get k" + cache + tls, 6, "TRIMARAN_CACHE_PASSWORD");
    remote("stream read s" + events + tls + " --user admin" + wrong, 6, "check the password");

    List<String> commands =
        new ArrayList<>(List.of("cache get k" + cache, "stream read s" + events));
    for (String command :
        List.of("kv put k v", "kv get k", "kv watch k", "member list", "status")) {
      commands.add(command + store);
    }
    assertHandshakeErrors(commands, ca);
    softly.assertAll();
    assertThat(cluster.run("kv get k --print-value-only")).isEqualTo("w\n");
  }

  private void assertUsersCanBeManaged(String events) throws IOException {
    Path first = Files.writeString(files.resolve("first"), "first secret\n");
    Path second = Files.writeString(files.resolve("second"), "second secret\n");
    String login = events + " --user invoices --password-file ";
    String create = "stream user create invoices --group billing --new-password-file " + first;
    local(create, "OK");
    expect(cluster.attempt(create), create, 4, "already exists");
    local("stream user list", "billing");
    remote("stream read s" + login + first, 0, "T");
    remote("stream user delete ops" + login + first, 6, "may not change users");
    Path padded = Files.writeString(files.resolve("second-padded"), "second secret \r\n");
    local("stream user password invoices --new-password-file " + padded, "OK");
    remote("stream read s" + login + second, 0, "T");
    local("stream user delete invoices", "OK");
    softly.assertThat(cluster.run("stream user list")).contains("admin").doesNotContain("invoices");
  }

  private void assertPaddedPasswordsWork(String store, String cache, String events)
      throws IOException {
    LocalCredentials own = cluster.files();
    remote("kv get k" + store + " --user root" + padded(own.read(Password.KV)), 0, "w");
    remote("cache get k" + cache + padded(own.read(Password.CACHE)), 0, "v");
    remote("member list" + events + " --user admin" + padded(own.read(Password.EVENTS)), 0, "n3");
    cluster.shell(
        "curl -sS %s https://%s/v3/auth/user/changepw -d '{\"name\":\"root\",\"password\":\"old \"}'"
            .formatted(
                cluster.tlsOptions("root"),
                new ClusterDirectory(cluster.directory).endpoints(Service.KV).getLast()));
    remote("kv get k" + store + " --user root" + padded("old"), 0, "w");
  }

  private String padded(String password) throws IOException {
    return " --password-file " + Files.writeString(files.resolve("padded"), password + " \r\n");
  }

  private void assertHandshakeErrors(List<String> commands, String ca) throws IOException {
    Credential.Paths foreign =
        CertificateAuthority.create("other CA")
            .issue(CertificateRequest.client("root"))
            .write(files, "foreign");
    String stranger = ca + " --tls-cert " + foreign.certificate() + " --tls-key " + foreign.key();
    for (String command : commands) {
      remote(command, 3, "uses TLS, but the connection was made in clear text");
      remote(command + " --tls", 3, "not signed by a trusted authority");
      remote(command + ca, 3, "requires a client certificate");
      remote(command + stranger, 3, "unknown CA");
    }
  }

  /** Updates the backup that was taken with the address of each system. */
  private void assertBackupNeedsOneAddressAndOneFile(String store, LocalCredentials own)
      throws IOException {
    Path credentials =
        Files.write(
            files.resolve("prod.conf"),
            List.of(
                "tls-ca = " + own.authority(),
                "tls-cert = " + own.certificate(),
                "tls-key = " + own.key(),
                "events-user = admin",
                "events-password-file = " + own.file(Password.EVENTS),
                "cache-password-file = " + own.file(Password.CACHE)));
    Path backup = files.resolve("remote");
    Contents before = ClusterBackup.open(backup).manifest().contents();
    local("kv put later v", "OK");
    local("cache set later v", "OK");
    local("stream append later T {}", "later");

    Invocation.of(
            "backup --cache --timeout 30 --to " + backup + store + " --credentials " + credentials)
        .success();

    Contents after = ClusterBackup.open(backup).manifest().contents();
    assertThat(after.cacheKeys()).contains(2L);
    assertThat(after.store().orElseThrow().keys()).isEqualTo(2);
    assertThat(after.eventPosition().orElseThrow())
        .isGreaterThan(before.eventPosition().orElseThrow());
  }

  private String endpointOption(Service service) {
    return " --endpoints " + new ClusterDirectory(cluster.directory).endpoints(service).getLast();
  }

  private Path writeProjection() throws IOException {
    return Files.writeString(
        files.resolve("p.sql"),
        "-- projection p\nCREATE TABLE {t} (n INT);\n\n-- on T\nINSERT INTO {t} VALUES (1);\n");
  }
}
