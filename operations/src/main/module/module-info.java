/** Backup, restore, import and local clusters. */
open module dev.trimaran.operations {
  requires transitive dev.trimaran.client;
  requires transitive java.sql;
  requires transitive redis.clients.jedis;
  requires dev.trimaran.cache.core;
  requires dev.trimaran.pki;

  // Jedis is an automatic module, which cannot declare that it needs these.
  requires org.apache.commons.pool2;
  requires org.slf4j;
  requires tools.jackson.core;

  exports dev.trimaran.operations.backup;
  exports dev.trimaran.operations.connection.cache;
  exports dev.trimaran.operations.connection.events;
  exports dev.trimaran.operations.connection.kv;
  exports dev.trimaran.operations.connection.member;
  exports dev.trimaran.operations.demo;
  exports dev.trimaran.operations.format;
  exports dev.trimaran.operations.local;
  exports dev.trimaran.operations.local.directory;
  exports dev.trimaran.operations.local.fault;
  exports dev.trimaran.operations.local.layout;
  exports dev.trimaran.operations.local.process;
  exports dev.trimaran.operations.local.restore;
  exports dev.trimaran.operations.local.security;
  exports dev.trimaran.operations.member;
  exports dev.trimaran.operations.importer;
  exports dev.trimaran.operations.importer.etcd;
  exports dev.trimaran.operations.importer.events;
  exports dev.trimaran.operations.importer.job;
  exports dev.trimaran.operations.importer.model;
  exports dev.trimaran.operations.importer.redis;
  exports dev.trimaran.operations.model;
  exports dev.trimaran.operations.text;
}
