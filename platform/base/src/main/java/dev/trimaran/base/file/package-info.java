/**
 * Readers for user-supplied input. {@link dev.trimaran.base.file.TextInput} reads text files.
 * {@link dev.trimaran.base.file.PemFile} reads certificates and keys written by OpenSSL. {@link
 * dev.trimaran.base.file.CommandLineText} checks command-line arguments. Error messages give the
 * location, the cause and a remedy.
 *
 * <p>{@link dev.trimaran.base.file.DurableFiles} writes files atomically and durably.
 */
@NullMarked
package dev.trimaran.base.file;

import org.jspecify.annotations.NullMarked;
