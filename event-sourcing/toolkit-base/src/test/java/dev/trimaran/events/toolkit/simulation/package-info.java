/**
 * Runs the production workers of all three kinds in virtual time, with a log in memory and read
 * models in H2. Each job can be suspended at any request and in the application's code, so faults,
 * other calls and checkpoints occur between any two requests.
 *
 * <p>{@code Shop}, {@code Billing} and {@code Accounts} are the application, which {@code
 * Customers} and {@code Operator} use. The oracles and {@code Erasures} check the rules of
 * docs/internals/toolkit.md. They see only the application's calls, the workers' reports and the
 * stored formats, and a comment gives the reason for each allowance.
 */
@NullMarked
package dev.trimaran.events.toolkit.simulation;

import org.jspecify.annotations.NullMarked;
