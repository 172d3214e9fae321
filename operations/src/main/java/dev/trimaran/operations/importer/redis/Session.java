package dev.trimaran.operations.importer.redis;

/**
 * One set of connections, which lasts until either side fails.
 *
 * @param changes is subscribed to the source only if the import follows changes
 */
record Session(SourceNodes source, TargetCache target, ChangedKeys changes, Guards guards) {}
