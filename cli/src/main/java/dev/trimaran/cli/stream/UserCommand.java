package dev.trimaran.cli.stream;

import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.events.client.users.CreateReq;
import dev.trimaran.events.client.users.DeleteReq;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.DetailsResp.UserDetails;
import dev.trimaran.events.client.users.ResetPasswordReq;
import dev.trimaran.events.client.users.UsersGrpc.UsersBlockingStub;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran stream user} and its subcommands. */
@Command(
    name = "user",
    description = "Manages the users of the event store.",
    footer = {"", "Example:", "  trimaran stream user create billing --new-password-file secret"},
    synopsisSubcommandLabel = "COMMAND")
final class UserCommand {

  private UserCommand() {}

  static Subcommand tree() {
    return new Subcommand(
        "user",
        UserCommand::new,
        List.of(
            Subcommand.leaf("create", () -> new Create()),
            Subcommand.leaf("list", () -> new ListUsers()),
            Subcommand.leaf("password", () -> new Password()),
            Subcommand.leaf("delete", () -> new Delete())));
  }

  /** A subcommand that changes one user. */
  private abstract static class Change extends ConsoleCommand {

    @Mixin final EventOptions connection = new EventOptions();

    @Parameters(paramLabel = "NAME", description = "Name of the user.")
    String name = "";

    void send(Function<UsersBlockingStub, Object> request) {
      var _ = connection.connect().executeWrite(client -> request.apply(client.users()));
      output().result(Map.of("user", name), "OK");
    }
  }

  /** A subcommand that sets a user's password. */
  private abstract static class WithPassword extends Change {

    @Option(
        names = "--new-password-file",
        required = true,
        paramLabel = "FILE",
        description =
            "File whose first line is the user's new password. White space around the password is"
                + " ignored.")
    @Nullable Path file;

    String password() {
      return new Login(null, file, "--new-").passwordFromFile().orElseThrow().strip();
    }
  }

  @Command(
      name = "create",
      description = "Creates a user.",
      footer = {
        "",
        "Example:",
        "  trimaran stream user create billing --new-password-file secret --group pay"
      })
  private static final class Create extends WithPassword {

    @Option(
        names = "--group",
        paramLabel = "GROUP",
        description = "Group of the user, such as $admins or $ops. Repeat it for more groups.")
    List<String> groups = new ArrayList<>();

    @Override
    public void run() {
      var options =
          CreateReq.Options.newBuilder()
              .setLoginName(name)
              .setFullName(name)
              .setPassword(password())
              .addAllGroups(groups);
      send(users -> users.create(CreateReq.newBuilder().setOptions(options).build()));
    }
  }

  @Command(
      name = "password",
      description = "Replaces a user's password.",
      footer = {"", "Example:", "  trimaran stream user password ops --new-password-file secret"})
  private static final class Password extends WithPassword {

    @Override
    public void run() {
      var options =
          ResetPasswordReq.Options.newBuilder().setLoginName(name).setNewPassword(password());
      send(users -> users.resetPassword(ResetPasswordReq.newBuilder().setOptions(options).build()));
    }
  }

  @Command(
      name = "delete",
      description = "Deletes a user.",
      footer = {"", "Example:", "  trimaran stream user delete billing"})
  private static final class Delete extends Change {

    @Override
    public void run() {
      var options = DeleteReq.Options.newBuilder().setLoginName(name);
      send(users -> users.delete(DeleteReq.newBuilder().setOptions(options).build()));
    }
  }

  @Command(
      name = "list",
      description = "Lists the users and their groups.",
      footer = {"", "Example:", "  trimaran stream user list"})
  private static final class ListUsers extends ConsoleCommand {

    @Mixin private final EventOptions connection = new EventOptions();

    @Override
    public void run() {
      var table = new Table("USER", "GROUPS", "STATE");
      List<Map<String, Object>> rows = new ArrayList<>();
      for (UserDetails user : connection.connect().execute(client -> all(client.users()))) {
        String groups = String.join(", ", user.getGroupsList());
        table.row(user.getLoginName(), groups, user.getDisabled() ? "disabled" : "enabled");
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("user", user.getLoginName());
        row.put("groups", user.getGroupsList());
        row.put("disabled", user.getDisabled());
        rows.add(row);
      }
      output().result(Map.of("users", rows), table::print);
    }

    private static List<UserDetails> all(UsersBlockingStub users) {
      List<UserDetails> all = new ArrayList<>();
      users
          .details(DetailsReq.getDefaultInstance())
          .forEachRemaining(response -> all.add(response.getUserDetails()));
      return all;
    }
  }
}
