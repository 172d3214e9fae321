package dev.trimaran.cache.core.store.expiry;

import dev.trimaran.base.Checks;
import dev.trimaran.base.InvariantViolation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A hierarchical timer wheel with millisecond resolution (Varghese and Lauck 1987, scheme 7). The
 * wheel has {@value #LEVELS} levels of 64 slots each. A slot on the lowest level covers one
 * millisecond, and a slot on any other level covers as much time as all 64 slots of the level
 * below. Each slot holds a linked list of timers. Timers are identified by number, and the list
 * links are stored in arrays indexed by that number. Arming, disarming and rescheduling a timer
 * therefore do not allocate an object per timer.
 *
 * <p>A timer's level is found by splitting both its due time and the wheel's current time into
 * groups of six bits, one group per level. The timer belongs to the highest level at which the two
 * times differ. All timers on one level are therefore due before any timer on the level above, and
 * the next timer to fire is in the first occupied slot of the lowest occupied level.
 *
 * <p>Timer numbers are grouped into chunks of {@value #CHUNK_SIZE}. A chunk is allocated when one
 * of its timers is first armed, and is kept until {@link #drop} is called for it.
 */
public final class TimerWheel {

  /** The number of timers in a chunk. */
  public static final int CHUNK_SIZE = 128;

  /**
   * The time that means "not scheduled". It is the due time of an unarmed timer, and {@link #next}
   * returns it if no timer is armed.
   */
  public static final long NEVER = Long.MAX_VALUE;

  /** The size of one chunk in bytes. */
  public static final long CHUNK_BYTES =
      24 + 16 + CHUNK_SIZE * 8L + 2 * (16 + CHUNK_SIZE * 4L) + 16 + CHUNK_SIZE * 2L;

  private static final int BITS_PER_LEVEL = 6;
  private static final int SLOTS = 1 << BITS_PER_LEVEL;
  private static final int LEVELS = 10;
  private static final int NONE = -1;

  private final int[] heads = new int[LEVELS * SLOTS];
  private final long[] occupied = new long[LEVELS];
  private @Nullable Chunk[] chunks = new Chunk[4];
  private int chunkCount;
  private int armed;
  private long time;

  /**
   * The due times and list links of a chunk of timers. {@code slots} holds the wheel slot of each
   * timer.
   */
  private static final class Chunk {
    final long[] dueTimes = new long[CHUNK_SIZE];
    final int[] nexts = new int[CHUNK_SIZE];
    final int[] previous = new int[CHUNK_SIZE];
    final short[] slots = new short[CHUNK_SIZE];

    Chunk() {
      Arrays.fill(slots, (short) NONE);
    }
  }

  /** Creates an empty wheel set to the given time. */
  public TimerWheel(long time) {
    this.time = time;
    Arrays.fill(heads, NONE);
  }

  /** Returns the wheel's current time. */
  public long time() {
    return time;
  }

  /** Returns the number of armed timers. */
  public int armed() {
    return armed;
  }

  /** Returns the memory used by the allocated chunks, in bytes. */
  public long bytes() {
    return chunkCount * CHUNK_BYTES;
  }

  /** Returns the due time of a timer, or {@link #NEVER}. */
  public long due(int timer) {
    Chunk chunk = chunkOf(timer);
    if (chunk == null || chunk.slots[timer % CHUNK_SIZE] == NONE) {
      return NEVER;
    }
    return chunk.dueTimes[timer % CHUNK_SIZE];
  }

  /** Arms or reschedules a timer. A timer with a due time in the past is due immediately. */
  public void arm(int timer, long due) {
    Chunk chunk = chunkOf(timer);
    if (chunk == null) {
      chunk = allocateChunk(timer / CHUNK_SIZE);
    } else if (chunk.slots[timer % CHUNK_SIZE] != NONE) {
      unlink(chunk, timer);
    }
    chunk.dueTimes[timer % CHUNK_SIZE] = due;
    link(chunk, timer);
  }

  /** Disarms a timer. Does nothing if it is not armed. */
  public void disarm(int timer) {
    Chunk chunk = chunkOf(timer);
    if (chunk != null && chunk.slots[timer % CHUNK_SIZE] != NONE) {
      unlink(chunk, timer);
    }
  }

  /** Disarms all timers of a chunk and frees its memory. */
  public void drop(int number) {
    Chunk chunk = number < chunks.length ? chunks[number] : null;
    if (chunk == null) {
      return;
    }
    for (int i = 0; i < CHUNK_SIZE; i++) {
      if (chunk.slots[i] != NONE) {
        unlink(chunk, number * CHUNK_SIZE + i);
      }
    }
    chunks[number] = null;
    chunkCount--;
  }

  /**
   * Advances the wheel to the next timer that is due at or before {@code now}, and disarms and
   * returns that timer. Returns -1 if no timer is due. Timers are returned in order of their due
   * times.
   */
  public int poll(long now) {
    if (now < time) {
      rewind(now);
    }
    while (true) {
      int level = lowestOccupiedLevel();
      if (level == LEVELS) {
        time = now;
        return NONE;
      }
      int slot = Long.numberOfTrailingZeros(occupied[level]);
      long slotStart = startTime(level, slot);
      if (slotStart > now) {
        time = now;
        return NONE;
      }
      time = Math.max(time, slotStart);
      int list = level * SLOTS + slot;
      if (level == 0) {
        int timer = heads[list];
        unlink(requireChunk(timer), timer);
        return timer;
      }
      relink(list);
    }
  }

  /**
   * Returns the earliest time at which {@link #poll} may return a timer, or {@link #NEVER} if no
   * timer is armed. The result is never later than the due time of any timer.
   */
  public long next() {
    int level = lowestOccupiedLevel();
    if (level == LEVELS) {
      return NEVER;
    }
    return startTime(level, Long.numberOfTrailingZeros(occupied[level]));
  }

  /**
   * Returns the first timer in the earliest occupied slot, or -1 if no timer is armed. The timer
   * stays armed.
   */
  public int peek() {
    int level = lowestOccupiedLevel();
    return level == LEVELS
        ? NONE
        : heads[level * SLOTS + Long.numberOfTrailingZeros(occupied[level])];
  }

  /**
   * Returns the first timer of an arbitrary occupied slot, or -1 if no timer is armed.
   *
   * @param random a non-negative random number that selects the slot
   */
  public int any(int random) {
    for (int i = 0; i < heads.length; i++) {
      int timer = heads[(random % heads.length + i) % heads.length];
      if (timer != NONE) {
        return timer;
      }
    }
    return NONE;
  }

  /** Returns the next timer in the same slot, or -1 if there is none. */
  public int nextInSlot(int timer) {
    return requireChunk(timer).nexts[timer % CHUNK_SIZE];
  }

  /** Moves the wheel's time backward and redistributes all timers relative to the new time. */
  public void rewind(long now) {
    time = now;
    int pending = NONE;
    for (int list = 0; list < heads.length; list++) {
      int timer = heads[list];
      heads[list] = NONE;
      while (timer != NONE) {
        Chunk chunk = requireChunk(timer);
        int next = chunk.nexts[timer % CHUNK_SIZE];
        chunk.nexts[timer % CHUNK_SIZE] = pending;
        pending = timer;
        timer = next;
      }
    }
    Arrays.fill(occupied, 0);
    relinkAll(pending);
  }

  private void relink(int list) {
    int first = heads[list];
    heads[list] = NONE;
    occupied[list / SLOTS] &= ~(1L << (list % SLOTS));
    relinkAll(first);
  }

  private void relinkAll(int first) {
    int timer = first;
    while (timer != NONE) {
      Chunk chunk = requireChunk(timer);
      int next = chunk.nexts[timer % CHUNK_SIZE];
      armed--;
      link(chunk, timer);
      timer = next;
    }
  }

  private int lowestOccupiedLevel() {
    int level = 0;
    while (level < LEVELS && occupied[level] == 0) {
      level++;
    }
    return level;
  }

  /**
   * Returns the time at which a slot starts. The slot number supplies the six bits of its level,
   * the wheel's current time supplies all higher bits, and the lower bits are zero.
   */
  private long startTime(int level, int slot) {
    int shift = level * BITS_PER_LEVEL;
    long highBits =
        shift + BITS_PER_LEVEL < Long.SIZE
            ? (time >>> (shift + BITS_PER_LEVEL)) << (shift + BITS_PER_LEVEL)
            : 0;
    return highBits + ((long) slot << shift);
  }

  private void link(Chunk chunk, int timer) {
    int index = timer % CHUNK_SIZE;
    long at = Math.max(chunk.dueTimes[index], time);
    int level =
        (Long.SIZE - 1 - Long.numberOfLeadingZeros((at ^ time) | (SLOTS - 1))) / BITS_PER_LEVEL;
    Checks.that(level < LEVELS, "a timer's due time must be within the range of the wheel");
    int slot = (int) (at >>> (level * BITS_PER_LEVEL)) & (SLOTS - 1);
    int list = level * SLOTS + slot;
    int head = heads[list];
    chunk.slots[index] = (short) list;
    chunk.previous[index] = NONE;
    chunk.nexts[index] = head;
    if (head != NONE) {
      requireChunk(head).previous[head % CHUNK_SIZE] = timer;
    }
    heads[list] = timer;
    occupied[level] |= 1L << slot;
    armed++;
  }

  private void unlink(Chunk chunk, int timer) {
    int index = timer % CHUNK_SIZE;
    int list = chunk.slots[index];
    int next = chunk.nexts[index];
    int before = chunk.previous[index];
    if (next != NONE) {
      requireChunk(next).previous[next % CHUNK_SIZE] = before;
    }
    if (before != NONE) {
      requireChunk(before).nexts[before % CHUNK_SIZE] = next;
    } else {
      heads[list] = next;
      if (next == NONE) {
        occupied[list / SLOTS] &= ~(1L << (list % SLOTS));
      }
    }
    chunk.slots[index] = NONE;
    armed--;
  }

  private @Nullable Chunk chunkOf(int timer) {
    int number = timer / CHUNK_SIZE;
    return number < chunks.length ? chunks[number] : null;
  }

  private Chunk requireChunk(int timer) {
    Chunk chunk = chunkOf(timer);
    if (chunk == null) {
      throw new InvariantViolation("the chunk of an armed timer must be allocated");
    }
    return chunk;
  }

  private Chunk allocateChunk(int number) {
    if (number >= chunks.length) {
      chunks = Arrays.copyOf(chunks, Math.max(number + 1, 2 * chunks.length));
    }
    Chunk chunk = new Chunk();
    chunks[number] = chunk;
    chunkCount++;
    return chunk;
  }
}
