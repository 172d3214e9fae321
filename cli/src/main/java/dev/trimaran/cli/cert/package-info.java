/**
 * The {@code trimaran cert} subcommands, which issue, renew and revoke the certificates of a
 * cluster. They work on a directory of files and need no running node.
 */
@NullMarked
package dev.trimaran.cli.cert;

import org.jspecify.annotations.NullMarked;
