package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.keyspace.Access;

/** The subcommands of {@code XGROUP}. Each takes a key followed by a group name. */
final class GroupCommands {

  private static final int KEY_ARG = 2;
  private static final int GROUP_ARG = 3;
  private static final int ID_ARG = 4;
  private static final int CONSUMER_ARG = 4;
  private static final int FIRST_OPTION = 5;

  private static final Word MKSTREAM = Word.of("MKSTREAM");
  private static final Word ENTRIESREAD = Word.of("ENTRIESREAD");

  private static final CommandException NO_STREAM =
      new CommandException(
          "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want"
              + " to use the MKSTREAM option to create an empty stream automatically.");
  private static final CommandException GROUP_EXISTS =
      new CommandException("BUSYGROUP Consumer Group name already exists");
  private static final CommandException BAD_ENTRIES_READ =
      new CommandException("ERR value for ENTRIESREAD must be positive or -1");

  private final StreamJournal journal;

  GroupCommands(StreamJournal journal) {
    this.journal = journal;
  }

  void create(Call call) {
    GroupOptions options = GroupOptions.read(call, true);
    StreamValue stream =
        options.createStream() ? Streams.find(call, KEY_ARG, Access.WRITE) : stream(call);
    if (call.count() > FIRST_OPTION + 3) {
      throw Streams.badSubcommand(call, "XGROUP");
    }
    StreamId last = stream == null ? StreamId.MIN : stream.lastId();
    StreamId id = IdArguments.isSymbol(call, ID_ARG, '$') ? last : IdArguments.id(call, ID_ARG);
    Name name = Name.of(call.arguments(), GROUP_ARG);
    if (stream == null) {
      stream = Streams.create(call, KEY_ARG);
      Arguments args = call.arguments();
      call.effects()
          .modified(call.keys(), args.array(), args.offset(KEY_ARG), args.length(KEY_ARG));
    } else if (stream.group(name) != null) {
      throw GROUP_EXISTS;
    }
    ConsumerGroup group = stream.addGroup(name);
    group.moveTo(id, options.entriesRead());
    stream.limitEntriesRead(group);
    journal.position("CREATE", call, KEY_ARG, group).word("MKSTREAM").end(call);
    call.reply().ok();
    Streams.metadataChanged(call, KEY_ARG, "xgroup-create");
  }

  void setId(Call call) {
    GroupOptions options = GroupOptions.read(call, false);
    StreamValue stream = stream(call);
    ConsumerGroup group = group(call, stream);
    if (call.count() > FIRST_OPTION + 2) {
      throw Streams.badSubcommand(call, "XGROUP");
    }
    boolean toEnd = IdArguments.isSymbol(call, ID_ARG, '$');
    group.moveTo(
        toEnd ? stream.lastId() : IdArguments.idOrEdge(call, ID_ARG, 0), options.entriesRead());
    stream.limitEntriesRead(group);
    journal.position("SETID", call, KEY_ARG, group).end(call);
    call.reply().ok();
    Streams.metadataChanged(call, KEY_ARG, "xgroup-setid");
  }

  void destroy(Call call) {
    StreamValue stream = stream(call);
    ConsumerGroup group = stream.group(Name.of(call.arguments(), GROUP_ARG));
    call.reply().integer(group == null ? 0 : 1);
    if (group != null) {
      stream.removeGroup(group);
      Streams.metadataChanged(call, KEY_ARG, "xgroup-destroy");
      Arguments args = call.arguments();
      call.effects().wake(call.keys(), args.array(), args.offset(KEY_ARG), args.length(KEY_ARG));
    }
  }

  void createConsumer(Call call) {
    ConsumerGroup group = group(call, stream(call));
    Name name = Name.of(call.arguments(), CONSUMER_ARG);
    boolean isNew = group.consumer(name) == null;
    call.reply().integer(isNew ? 1 : 0);
    if (isNew) {
      group.addConsumer(name, call.now());
      Streams.metadataChanged(call, KEY_ARG, "xgroup-createconsumer");
    }
  }

  void deleteConsumer(Call call) {
    ConsumerGroup group = group(call, stream(call));
    GroupConsumer consumer = group.consumer(Name.of(call.arguments(), CONSUMER_ARG));
    call.reply().integer(consumer == null ? 0 : consumer.pending().size());
    if (consumer != null) {
      group.removeConsumer(consumer);
      Streams.metadataChanged(call, KEY_ARG, "xgroup-delconsumer");
    }
  }

  private static StreamValue stream(Call call) {
    StreamValue stream = Streams.find(call, KEY_ARG, Access.WRITE);
    if (stream == null) {
      throw NO_STREAM;
    }
    return stream;
  }

  private static ConsumerGroup group(Call call, StreamValue stream) {
    ConsumerGroup group = stream.group(Name.of(call.arguments(), GROUP_ARG));
    if (group == null) {
      throw Streams.noSuchGroup(call, KEY_ARG, GROUP_ARG);
    }
    return group;
  }

  private record GroupOptions(boolean createStream, long entriesRead) {

    static GroupOptions read(Call call, boolean creates) {
      boolean createStream = false;
      long entriesRead = ConsumerGroup.UNKNOWN;
      for (int i = FIRST_OPTION; i < call.count(); i++) {
        if (creates && call.arguments().is(i, MKSTREAM)) {
          createStream = true;
        } else if (i + 1 < call.count() && call.arguments().is(i, ENTRIESREAD)) {
          entriesRead = call.integer(++i);
          if (entriesRead < ConsumerGroup.UNKNOWN) {
            throw BAD_ENTRIES_READ;
          }
        } else {
          throw Streams.badSubcommand(call, "XGROUP");
        }
      }
      return new GroupOptions(createStream, entriesRead);
    }
  }
}
