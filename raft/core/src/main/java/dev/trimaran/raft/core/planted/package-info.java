/**
 * The wrong variants of Raft's rules, which tests and the course's bug hunts enable at run time.
 * You do not need this package to understand Raft. See "Planted bugs" in {@code
 * docs/internals/tests.md}.
 */
@NullMarked
package dev.trimaran.raft.core.planted;

import org.jspecify.annotations.NullMarked;
