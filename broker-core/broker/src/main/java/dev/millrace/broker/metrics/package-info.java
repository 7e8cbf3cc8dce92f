/**
 * Reports the broker's figures as series, with the names of Strimzi's and kafka_exporter's dashboards. Runs on the thread
 * of a scrape, which reads published state and waits for loops; no loop waits for it.
 */
@IoShell
package dev.millrace.broker.metrics;

import dev.millrace.broker.statemachine.IoShell;
