/**
 * Auto-configures the event store from the {@code trimaran.events.*} properties.
 *
 * <p>Workers start before the web server accepts requests, and stop after it. Handlers and process
 * managers run only while clients such as Redis's and Kafka's are open, and the event log closes
 * after your beans. The starter skips a projection that you have already started, and a process
 * manager for which you define a {@code ProcessWorker} bean.
 *
 * <p>While the starter runs a worker, an application without a web server keeps running until you
 * close its context.
 */
@NullMarked
package dev.trimaran.spring.events;

import org.jspecify.annotations.NullMarked;
