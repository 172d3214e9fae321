package dev.trimaran.cache.node.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.TextInput;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.server.Parameters;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.EngineAccess;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes small text files in the data directory. The files store the users saved by
 * {@code ACL SAVE} and the parameters saved by {@code CONFIG REWRITE}. The methods block the
 * calling thread until the I/O is complete.
 */
final class TextFiles {

  private static final Logger LOG = LoggerFactory.getLogger(TextFiles.class);
  private static final int MAX_BYTES = 64 << 20;

  private final Disk disk;

  TextFiles(Disk disk) {
    this.disk = disk;
  }

  /** Returns the content of a file, or null if the file does not exist. */
  @Nullable String read(String name) {
    byte[] bytes = bytes(name);
    return bytes == null ? null : new String(bytes, UTF_8);
  }

  /**
   * Reads a file that users may edit, in any form that {@link TextInput} accepts. Lines end with
   * LF.
   */
  @Nullable String readEdited(String name) {
    byte[] bytes = bytes(name);
    if (bytes == null) {
      return null;
    }
    try {
      return String.join(
          "\n", TextInput.lines(new ByteArrayInputStream(bytes), disk.describe(name)));
    } catch (IOException e) {
      throw new CommandException("ERR " + e.getMessage());
    }
  }

  private byte @Nullable [] bytes(String name) {
    try {
      if (!disk.exists(name)) {
        return null;
      }
      DiskFile file = disk.open(name, Disk.IoQueue.BULK);
      try {
        // One more byte lets TextInput reject a file that is too large.
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MAX_BYTES + 1, file.size()));
        file.read(0, bytes);
        return bytes.array();
      } finally {
        file.close();
      }
    } catch (IOException e) {
      throw new CommandException("ERR %s cannot be read: %s".formatted(name, e.getMessage()));
    }
  }

  /** Replaces a file atomically and durably. */
  void write(String name, String text) {
    String temporary = name + ".tmp";
    try {
      DiskFile file = disk.open(temporary, Disk.IoQueue.LOG);
      try {
        await(done -> file.truncate(0, done));
        await(done -> file.write(0, UTF_8.encode(text), done));
        await(file::sync);
      } finally {
        file.close();
      }
      await(done -> disk.rename(temporary, name, Disk.IoQueue.LOG, done));
      await(done -> disk.syncDirectory("", Disk.IoQueue.LOG, done));
    } catch (IOException e) {
      throw new CommandException("ERR %s cannot be written: %s".formatted(name, e.getMessage()));
    }
  }

  /**
   * Loads the saved users and parameters into an engine.
   *
   * @throws IOException if a file is malformed; the message names the file and the line
   */
  void restore(CacheEngine engine) throws IOException {
    try {
      restoreUsers(engine);
      restoreParameters(engine);
    } catch (CommandException e) {
      throw new IOException(e.text(), e);
    }
    if (disk.exists(Users.FILE) && new EngineAccess(engine).allowsAnonymous()) {
      LOG.warn(
          "{} does not require a password for the default user; if clients must authenticate,"
              + " give that user a password or turn it off",
          disk.describe(Users.FILE));
    }
  }

  private void restoreUsers(CacheEngine engine) throws IOException {
    if (readEdited(Users.FILE) != null) {
      run(engine, Arguments.of("ACL", "LOAD"), Users.FILE);
      LOG.info("loaded the users from {}/{}", disk.place(), Users.FILE);
    }
  }

  private void restoreParameters(CacheEngine engine) throws IOException {
    String parameters = readEdited(Parameters.FILE);
    if (parameters == null) {
      return;
    }
    int number = 0;
    for (String line : parameters.lines().map(String::strip).toList()) {
      String location = Parameters.FILE + ":" + ++number;
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Arguments request = words("CONFIG SET " + line);
      if (removesPassword(request) && !new EngineAccess(engine).allowsAnonymous()) {
        LOG.warn(
            "{}/{} is ignored, because it would remove the password that {} or the configuration"
                + " requires; delete either that line or the password",
            disk.place(),
            location,
            Users.FILE);
      } else {
        run(engine, request, location);
        LOG.info("{}/{} sets {}", disk.place(), Parameters.FILE, request.text(2));
      }
    }
  }

  private static boolean removesPassword(Arguments request) {
    return request.count() == 4
        && request.text(2).equalsIgnoreCase("requirepass")
        && request.length(3) == 0;
  }

  private static Arguments words(String line) {
    Input input = new Input();
    byte[] bytes = (line + "\n").getBytes(UTF_8);
    input.add(bytes, 0, bytes.length);
    RequestParser parser = new RequestParser(RequestLimits.DEFAULT);
    return parser.next(input) == RequestParser.Outcome.REQUEST
        ? parser.arguments().detached()
        : Arguments.of("CONFIG", "SET");
  }

  private void run(CacheEngine engine, Arguments request, String location) throws IOException {
    LocalOutbox outbox = new LocalOutbox();
    Reply reply = outbox.reply();
    var client = outbox.openClient(engine);
    engine.request(client, request, reply, engine.databases().now());
    String response = new String(reply.array(), 0, reply.length(), UTF_8).strip();
    engine.close(client);
    if (response.startsWith("-")) {
      throw new IOException(
          "%s/%s is invalid: %s; correct the line, or remove the file and lose %s"
              .formatted(
                  disk.place(),
                  location,
                  response.substring(1),
                  location.equals(Users.FILE)
                      ? "the users and passwords in it"
                      : "the settings in it"));
    }
  }

  /** Starts a disk operation, and blocks until it has finished. */
  private void await(Consumer<Completion> operation) throws IOException {
    CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
    operation.accept(outcome::complete);
    disk.beforeBlocking();
    IOException failure = outcome.join();
    if (failure != null) {
      throw failure;
    }
  }
}
