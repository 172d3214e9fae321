/**
 * The work behind the operator's commands. The module {@code cli} parses flags and prints results;
 * this module prints nothing, and reports progress to a listener. It is not an API for
 * applications.
 *
 * <pre>
 *   command                 package     start reading at
 *   trimaran up, down       local       LocalCluster
 *   trimaran backup         backup      BackupDirectory
 *   trimaran import         importer    Import
 *   trimaran member         member      ChangeMonitor
 *   trimaran demo           demo        Workloads
 * </pre>
 *
 * <p>These packages reach a cluster only through its client ports, with the connections in the
 * subpackages of {@code connection}. The package {@code format} has the files of a backup, which
 * the server also reads during a restore.
 */
@NullMarked
package dev.trimaran.operations;

import org.jspecify.annotations.NullMarked;
