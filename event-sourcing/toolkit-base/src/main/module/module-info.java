/** Deciders, read models, process managers and snapshots for event-sourced applications. */
open module dev.trimaran.events.toolkit {
  requires transitive dev.trimaran.base;
  requires transitive dev.trimaran.json;
  requires transitive java.sql;
  requires transitive tools.jackson.databind;
  requires com.cronutils;

  exports dev.trimaran.events.toolkit;
  exports dev.trimaran.events.toolkit.audit;
  exports dev.trimaran.events.toolkit.context;
  exports dev.trimaran.events.toolkit.decider;
  exports dev.trimaran.events.toolkit.history;
  exports dev.trimaran.events.toolkit.limits;
  exports dev.trimaran.events.toolkit.log;
  exports dev.trimaran.events.toolkit.memory;
  exports dev.trimaran.events.toolkit.postgres;
  exports dev.trimaran.events.toolkit.process;
  exports dev.trimaran.events.toolkit.process.checkpoint;
  exports dev.trimaran.events.toolkit.process.deadlines;
  exports dev.trimaran.events.toolkit.process.schedule;
  exports dev.trimaran.events.toolkit.process.steps;
  exports dev.trimaran.events.toolkit.projection;
  exports dev.trimaran.events.toolkit.reset;
  exports dev.trimaran.events.toolkit.serialization;
  exports dev.trimaran.events.toolkit.snapshot;
  exports dev.trimaran.events.toolkit.status;
  exports dev.trimaran.events.toolkit.subscription;
  exports dev.trimaran.events.toolkit.worker;
  exports dev.trimaran.events.toolkit.worker.contention;
  exports dev.trimaran.events.toolkit.worker.core;
  exports dev.trimaran.events.toolkit.worker.history;
}
