/** Backup, restore, import and local clusters. */
open module dev.trimaran.admin {
  requires transitive dev.trimaran.client;
  requires transitive java.sql;
  requires dev.trimaran.cache.core;
  requires dev.trimaran.pki;

  exports dev.trimaran.admin.backup;
  exports dev.trimaran.admin.demo;
  exports dev.trimaran.admin.format;
  exports dev.trimaran.admin.local;
  exports dev.trimaran.admin.local.directory;
  exports dev.trimaran.admin.local.fault;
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
}
