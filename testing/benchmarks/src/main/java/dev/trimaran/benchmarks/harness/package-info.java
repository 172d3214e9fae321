/**
 * The harness that runs every benchmark.
 *
 * <p>A <em>suite</em> has <em>rows</em> (workloads) and programs. In each <em>round</em>, every
 * program has one <em>turn</em>, in which it starts on fresh processes and runs all rows while no
 * other program runs. The samples of two programs in the same round form a <em>pair</em>, and
 * reports show the median and range of the pairs' ratios. Even rounds reverse the order of the
 * programs, so that a drift in the machine's speed favors none of them.
 *
 * <p>A program with a JIT compiler is measured in three phases. After the start-up period, it
 * repeats its rows until the compiler threads are almost idle, and only the last pass counts:
 *
 * <pre>
 *   ready        10 s                    30 s
 *     ├─── COLD ───┼──────── EARLY ────────┼─ discarded ─ ... ─┼─── WARM ───┤
 * </pre>
 *
 * <p><em>Foreign CPU</em> is the CPU time of unrelated processes during a measurement. It shows
 * whether the machine was quiet enough to trust the result.
 *
 * <p>To add a suite, extend {@code SuiteCommand}, and list it in {@code Main} and {@code
 * AllCommand}.
 */
@NullMarked
package dev.trimaran.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
