/** Types shared by all subcommands: exit codes, errors and option converters. */
@NullMarked
package dev.trimaran.cli.model;

import org.jspecify.annotations.NullMarked;
