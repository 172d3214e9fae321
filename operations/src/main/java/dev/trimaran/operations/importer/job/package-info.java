/**
 * The parts of an import that are the same for all systems. Every importer takes these steps, with
 * the help of an {@link dev.trimaran.operations.importer.job.ImportJob}:
 *
 * <pre>
 *   identify both sides -&gt; begin -&gt; copy -&gt; follow until the cutover -&gt; compare -&gt; report
 * </pre>
 *
 * <p>The state file is written before the first write to the target, and deleted once both sides
 * are equal. While the file exists, a repeated command may therefore change the data in the target,
 * unless the importer finds that the target was recreated or has another writer. Afterwards the
 * data belongs to the applications, and the same command is rejected.
 *
 * <p>Two guards protect the target. The {@link dev.trimaran.operations.importer.job.SourceGuard}
 * stops an import whose source may have lost data, and {@link
 * dev.trimaran.operations.importer.job.OwnedData} limits replacements and deletions to what the
 * import itself has written.
 */
@NullMarked
package dev.trimaran.operations.importer.job;

import org.jspecify.annotations.NullMarked;
