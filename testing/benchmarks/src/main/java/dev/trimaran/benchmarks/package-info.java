/**
 * {@code trimaran bench}: measures Trimaran and its competitors in the same run and reports the
 * ratios. Each subcommand is one suite of the harness, and {@code all} runs every suite.
 *
 * <pre>
 *   SuiteCommand ──▶ Suite ──▶ Runner ──▶ Results ──▶ Report (text, Markdown), JSON, Chart
 *   (kv, events, …)              │
 *                              Turn: one program in one round, on fresh processes
 * </pre>
 */
@NullMarked
package dev.trimaran.benchmarks;

import org.jspecify.annotations.NullMarked;
