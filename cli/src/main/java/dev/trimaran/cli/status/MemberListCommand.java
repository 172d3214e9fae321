package dev.trimaran.cli.status;

import dev.trimaran.cli.connection.ConnectionOptions;
import dev.trimaran.cli.etcd.EtcdCall;
import dev.trimaran.cli.etcd.EtcdMessage;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trimaran member list}. */
@Command(
    name = "list",
    description = "Lists the members of the cluster and their addresses.",
    footer = {"", "Example:", "  trimaran member list -o json"},
    mixinStandardHelpOptions = true)
public final class MemberListCommand implements Runnable {

  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  public MemberListCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    List<EtcdMessage> members =
        connection.execute(EtcdCall.MEMBERS, new EtcdMessage()).messages("members");
    Table table = new Table("ID", "NAME", "PEER ADDRESSES", "CLIENT ADDRESSES", "LEARNER");
    List<Map<String, Object>> data = new ArrayList<>();
    for (EtcdMessage member : members) {
      String id = Long.toHexString(member.number("ID"));
      table.row(
          id,
          member.text("name"),
          String.join(",", member.texts("peerURLs")),
          String.join(",", member.texts("clientURLs")),
          member.flag("isLearner"));
      Map<String, Object> entry = new LinkedHashMap<>();
      entry.put("id", id);
      entry.put("name", member.text("name"));
      entry.put("peer_urls", member.texts("peerURLs"));
      entry.put("client_urls", member.texts("clientURLs"));
      entry.put("is_learner", member.flag("isLearner"));
      data.add(entry);
    }
    output.on(console).result(Map.of("members", data), table::print);
  }
}
