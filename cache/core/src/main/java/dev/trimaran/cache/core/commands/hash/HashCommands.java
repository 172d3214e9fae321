package dev.trimaran.cache.core.commands.hash;

import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.FAST;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Registers the hash commands. */
public final class HashCommands {

  private static final String FIELDS = "FIELDS numfields field [field ...]";
  private static final String CONDITION = " [NX|XX|GT|LT] ";
  private static final long FIXED_SEED = 0x7216;

  private HashCommands() {}

  /** Registers the commands with Redis's default limits for compact encodings. */
  public static void register(CommandTable table) {
    register(table, new ValueLimits());
  }

  /** Registers the commands with the given limits for compact encodings. */
  public static void register(CommandTable table, ValueLimits limits) {
    register(table, limits, FIXED_SEED);
  }

  /**
   * Registers the commands with the given limits and hash seed.
   *
   * @param seed the seed of the hash function used to index expiring fields; clients must not know
   *     the seed
   */
  public static void register(CommandTable table, ValueLimits limits, long seed) {
    FieldExpiry expiry = new FieldExpiry(seed);
    Hashes hashes = new Hashes(expiry);
    reads(table, new HashReads(hashes));
    writes(table, new HashWrites(hashes, limits));
    numbers(table, new HashNumbers(hashes, limits));
    samples(table, new HashSamples(hashes));
    ttlWrites(table, new FieldTtlWrites(hashes));
    combined(table, new CombinedFieldCommands(hashes, limits));
    times(table, new FieldTtlReads(hashes));
    table.add(expiry);
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.HASH, since);
  }

  private static void reads(CommandTable table, HashReads reads) {
    table.add(
        spec("hget", 3, "2.0.0", READONLY, FAST)
            .docs("Returns the value of a field.", "key field")
            .build(reads::get));
    table.add(
        spec("hmget", -3, "2.0.0", READONLY, FAST)
            .docs("Returns the values of several fields.", "key field [field ...]")
            .build(reads::getMany));
    table.add(
        spec("hgetall", 2, "2.0.0", READONLY)
            .docs("Returns all fields and their values.", "key")
            .build(reads::getAll));
    table.add(
        spec("hkeys", 2, "2.0.0", READONLY)
            .docs("Returns all fields.", "key")
            .build(reads::fields));
    table.add(
        spec("hvals", 2, "2.0.0", READONLY)
            .docs("Returns all values.", "key")
            .build(reads::values));
    table.add(
        spec("hlen", 2, "2.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the number of fields.", "key")
            .build(reads::length));
    table.add(
        spec("hexists", 3, "2.0.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns whether a field exists.", "key field")
            .build(reads::exists));
    table.add(
        spec("hstrlen", 3, "3.2.0", READONLY, FAST)
            .key(KeyUse.METADATA)
            .docs("Returns the length of a field's value.", "key field")
            .build(reads::valueLength));
  }

  private static void writes(CommandTable table, HashWrites writes) {
    table.add(
        spec("hset", -4, "2.0.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs("Sets the values of fields.", "key field value [field value ...]")
            .build(writes::set));
    table.add(
        spec("hmset", -4, "2.0.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs("Sets the values of several fields.", "key field value [field value ...]")
            .build(writes::setMany));
    table.add(
        spec("hsetnx", 4, "2.0.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.INSERT)
            .docs("Sets a field only if it does not exist.", "key field value")
            .build(writes::setNew));
    table.add(
        spec("hdel", -3, "2.0.0", WRITE, FAST)
            .key(KeyUse.DELETE)
            .docs("Deletes fields. Deletes the hash if no fields remain.", "key field [field ...]")
            .build(writes::delete));
  }

  private static void numbers(CommandTable table, HashNumbers numbers) {
    table.add(
        spec("hincrby", 4, "2.0.0", WRITE, DENYOOM, FAST)
            .docs(
                "Increments the integer value of a field. A missing field counts as 0.",
                "key field increment")
            .build(numbers::add));
    table.add(
        spec("hincrbyfloat", 4, "2.6.0", WRITE, DENYOOM, FAST)
            .docs(
                "Increments the floating-point value of a field. A missing field counts as 0.",
                "key field increment")
            .build(numbers::addFloat));
  }

  private static void samples(CommandTable table, HashSamples samples) {
    table.add(
        spec("hscan", -3, "2.8.0", READONLY)
            .docs(
                "Iterates incrementally over fields and values.",
                "key cursor [MATCH pattern] [COUNT count] [NOVALUES]")
            .build(samples::scan));
    table.add(
        spec("hrandfield", -2, "6.2.0", READONLY)
            .docs("Returns random fields.", "key [count [WITHVALUES]]")
            .build(samples::random));
  }

  private static void ttlWrites(CommandTable table, FieldTtlWrites ttlWrites) {
    table.add(
        spec("hexpire", -6, "7.4.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs("Sets the TTL of fields in seconds.", "key seconds" + CONDITION + FIELDS)
            .build(ttlWrites::expire));
    table.add(
        spec("hpexpire", -6, "7.4.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the TTL of fields in milliseconds.", "key milliseconds" + CONDITION + FIELDS)
            .build(ttlWrites::expireMs));
    table.add(
        spec("hexpireat", -6, "7.4.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the expiry time of fields as a Unix time in seconds.",
                "key unix-time-seconds" + CONDITION + FIELDS)
            .build(ttlWrites::expireAt));
    table.add(
        spec("hpexpireat", -6, "7.4.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the expiry time of fields as a Unix time in milliseconds.",
                "key unix-time-milliseconds" + CONDITION + FIELDS)
            .build(ttlWrites::expireAtMs));
    table.add(
        spec("hpersist", -5, "7.4.0", WRITE, FAST)
            .key(KeyUse.UPDATE)
            .docs("Removes the TTL of fields.", "key " + FIELDS)
            .build(ttlWrites::persist));
  }

  private static void combined(CommandTable table, CombinedFieldCommands combined) {
    String expiry =
        "[EX seconds|PX milliseconds|EXAT unix-time-seconds|PXAT unix-time-milliseconds|";
    table.add(
        spec("hsetex", -6, "8.0.0", WRITE, DENYOOM, FAST)
            .key(KeyUse.UPDATE)
            .docs(
                "Sets the values of fields, and optionally their TTL.",
                "key [NX|XX] [FNX|FXX] "
                    + expiry
                    + "KEEPTTL] FIELDS numfields field value [field value ...]")
            .build(combined::set));
    table.add(
        spec("hgetex", -5, "8.0.0", WRITE, FAST)
            .docs(
                "Returns the values of fields, and optionally sets or removes their TTL.",
                "key " + expiry + "PERSIST] " + FIELDS)
            .build(combined::getAndExpire));
    table.add(
        spec("hgetdel", -5, "8.0.0", WRITE, FAST)
            .key(KeyUse.READ_AND_DELETE)
            .docs("Returns the values of fields and deletes the fields.", "key " + FIELDS)
            .build(combined::getAndDelete));
  }

  private static void times(CommandTable table, FieldTtlReads times) {
    table.add(
        spec("httl", -5, "7.4.0", READONLY, FAST)
            .docs("Returns the TTL of fields in seconds.", "key " + FIELDS)
            .build(times::ttl));
    table.add(
        spec("hpttl", -5, "7.4.0", READONLY, FAST)
            .docs("Returns the TTL of fields in milliseconds.", "key " + FIELDS)
            .build(times::ttlMs));
    table.add(
        spec("hexpiretime", -5, "7.4.0", READONLY, FAST)
            .docs("Returns the expiry time of fields as a Unix time in seconds.", "key " + FIELDS)
            .build(times::expireTime));
    table.add(
        spec("hpexpiretime", -5, "7.4.0", READONLY, FAST)
            .docs(
                "Returns the expiry time of fields as a Unix time in milliseconds.",
                "key " + FIELDS)
            .build(times::expireTimeMs));
  }
}
