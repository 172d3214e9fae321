package dev.trimaran.cli.migration.job;

import dev.trimaran.cli.output.OutputOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code trimaran import}. */
public final class ImportOptions {

  @Parameters(
      paramLabel = "URL",
      description =
          "Address of the source. The scheme selects the system: redis://, rediss://, valkey:// or"
              + " valkeys:// for the cache; etcd://, http:// or https:// for the key-value store;"
              + " kurrentdb:// or esdb:// for the event store.")
  String url = "";

  @Option(
      names = "--follow",
      description =
          "Keep copying changes after the initial copy. To cut over, stop the source's writers and"
              + " press Enter.")
  boolean follow;

  @Option(
      names = "--overwrite",
      description =
          "Import even if the target already has data. Existing data may be replaced or deleted;"
              + " the migration page of each system has the rules.")
  boolean overwrite;

  @Option(
      names = "--skip-unsupported",
      description = "Skip and list data that the target cannot store, instead of stopping.")
  boolean skipUnsupported;

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "File from which an interrupted import resumes (default:"
              + " ./trimaran-import-HOST-PORT.state, named after the source).")
  @Nullable Path state;

  @Option(
      names = "--translate",
      paramLabel = "POSITION",
      description =
          "Translate a position in KurrentDB's log, such as a stored checkpoint, to the target's"
              + " position.")
  @Nullable String translate;

  @Option(
      names = "--source-user",
      paramLabel = "NAME",
      description =
          "User to authenticate as at the source. The password is read from"
              + " $TRIMARAN_SOURCE_PASSWORD.")
  @Nullable String sourceUser;

  @Option(
      names = "--source-cacert",
      paramLabel = "FILE",
      description =
          "Connect to the source with TLS, trusting only the certificates in this PEM file.")
  @Nullable Path sourceAuthority;

  @Option(
      names = "--source-cert",
      paramLabel = "FILE",
      description =
          "Connect to the source with TLS, presenting the client certificate in this PEM file.")
  @Nullable Path sourceCertificate;

  @Option(
      names = "--source-key",
      paramLabel = "FILE",
      description = "PEM file with the private key of --source-cert.")
  @Nullable Path sourceKey;

  @Mixin final Target target = new Target();

  @Mixin final OutputOptions output = new OutputOptions();
}
