/** Backup, restore, import and local clusters. */
open module dev.trimaran.admin {
  requires transitive dev.trimaran.client;
  requires transitive java.sql;
  requires transitive redis.clients.jedis;
  requires dev.trimaran.cache.core;
  requires dev.trimaran.pki;

  // Jedis is an automatic module, which cannot declare that it needs these.
  requires org.apache.commons.pool2;
  requires org.slf4j;
  requires tools.jackson.core;

  exports dev.trimaran.admin.backup;
  exports dev.trimaran.admin.connection.cache;
  exports dev.trimaran.admin.connection.events;
  exports dev.trimaran.admin.connection.kv;
  exports dev.trimaran.admin.connection.member;
  exports dev.trimaran.admin.demo;
  exports dev.trimaran.admin.format;
  exports dev.trimaran.admin.local;
  exports dev.trimaran.admin.local.directory;
  exports dev.trimaran.admin.local.fault;
  exports dev.trimaran.admin.local.layout;
  exports dev.trimaran.admin.local.process;
  exports dev.trimaran.admin.local.restore;
  exports dev.trimaran.admin.local.security;
  exports dev.trimaran.admin.member;
  exports dev.trimaran.admin.migration;
  exports dev.trimaran.admin.migration.etcd;
  exports dev.trimaran.admin.migration.events;
  exports dev.trimaran.admin.migration.job;
  exports dev.trimaran.admin.migration.model;
  exports dev.trimaran.admin.migration.redis;
  exports dev.trimaran.admin.model;
  exports dev.trimaran.admin.text;
}
