/**
 * The state that all nodes share apart from keys: parameters, scripts, users and function
 * libraries.
 *
 * <p>Each kind is kept where it lasts as long as it does in Redis, or longer where losing it would
 * remove a password:
 *
 * <pre>
 * CONFIG SET, SCRIPT LOAD      in the memory of every node     until all nodes have stopped
 * CONFIG REWRITE               in the ownership table          permanently
 * users, password, libraries   in the ownership table          permanently
 * </pre>
 *
 * <p>What is kept in memory carries the time of its change, and the later change wins. Nodes send
 * each other all of it whenever they connect, so they converge without a majority ({@link
 * dev.trimaran.cache.cluster.settings.SharedParameters}, {@link
 * dev.trimaran.cache.cluster.settings.SharedScripts}).
 *
 * <p>A node's configuration competes with these commands. Each node records its configuration in
 * the table, so that after a restart it can tell a value that the operator has changed, which is
 * newer than any command, from a value that is unchanged ({@link
 * dev.trimaran.cache.cluster.settings.StoredSettings}, {@link
 * dev.trimaran.cache.cluster.settings.Passwords}).
 */
@NullMarked
package dev.trimaran.cache.cluster.settings;

import org.jspecify.annotations.NullMarked;
