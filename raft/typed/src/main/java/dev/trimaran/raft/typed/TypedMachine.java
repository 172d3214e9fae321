package dev.trimaran.raft.typed;

/**
 * A replicated state machine. Implement this interface in a final class that has a constructor
 * without parameters. The fields of that class, except for static and transient ones, are the
 * state.
 *
 * <p>The state, commands and results can consist of these types:
 *
 * <ul>
 *   <li>records, enums and sealed interfaces, without type parameters
 *   <li>final classes that have a constructor without parameters and no superclass
 *   <li>{@code List}, {@code Set}, {@code Map}, {@code Deque} and {@code Optional}. Sorted sets and
 *       maps must use the natural order, as {@code EnumSet} and {@code EnumMap} do. Other sets and
 *       maps are restored with insertion order.
 *   <li>primitives and their wrappers, {@code String}, {@code byte[]}, {@code BigDecimal}, {@code
 *       BigInteger}, {@code UUID}, {@code URI}, {@code Currency}, {@code Locale}, {@code Charset},
 *       {@code Path}, {@code File}, {@code Date}, {@code TimeZone}, {@code OptionalInt}, {@code
 *       OptionalLong}, {@code OptionalDouble} and the value types of {@code java.time}. A {@code
 *       ZonedDateTime} keeps its instant and its zone; its local time follows the node's JDK.
 * </ul>
 *
 * <p>A machine that needs the time or timers implements {@link TimedMachine} instead.
 *
 * <p>A mutable object that is referenced twice within one state, command or result is restored as
 * one object. A view of another collection, such as {@code keySet()}, is restored as a copy.
 *
 * <p>The state's JSON is limited to 200 levels of nesting, and commands and queries wait while the
 * node encodes it. A state cannot be stored if it has a cycle, a comparator, or a collection with
 * rules of its own, such as a map in access order. Such an initial state fails the start. Within
 * the log's first 1,000 entries, a command that turns a state of at most 16 KiB into such a state
 * fails and is undone. Otherwise the state stops the node when it is next encoded. A constructor
 * that changes a restored value fails those early commands too, and later causes a warning.
 *
 * <p>A stored value is read exactly, or stops the node. To rename a field, annotate it with
 * Jackson's {@code @JsonAlias("oldName")}. To remove one, annotate its class with
 * {@code @JsonIgnoreProperties("oldName")}. Other Jackson annotations have no effect.
 *
 * @param <C> the commands, usually a sealed interface of records
 * @param <R> the results, including those of rejected commands
 */
public interface TypedMachine<C, R> {

  /**
   * Changes the state and returns a result that is not null. Every node calls this method, and may
   * call it again to rebuild its state. It must therefore be deterministic and have no other
   * effects: no clock, random numbers, I/O or iteration in hash order.
   *
   * <p>A node checks this before it proposes a command: it applies the command and the next 20
   * timers to several copies of the state, and rejects the command if their results or states
   * differ. The check covers the first 100 commands of each class after a start, while the state
   * has at most 64 KiB. It cannot detect an input that is the same in all those runs, such as the
   * date, the locale or the iteration order of {@code Set.of}.
   *
   * <p>If it throws an exception, its changes are undone and the caller gets a {@link
   * CommandFailedException}. Undoing takes time in proportion to the whole state, so return a
   * result to reject a command. An {@link Error} stops the node, because other nodes may not get
   * the same error.
   *
   * <p>Undoing rebuilds the state and tries the command once more, because a node that has restored
   * a snapshot has only mutable collections. After an {@code Error}, the node tries the command
   * again when it is restarted.
   */
  R apply(C command);
}
