/**
 * The subcommands of {@code trimaran member}, which list, add, replace and remove the members of a
 * cluster. The user documentation is in docs/operations/members.md.
 */
@NullMarked
package dev.trimaran.cli.member;

import org.jspecify.annotations.NullMarked;
