/** Writes the metrics of the process for Prometheus. No class of it loads before the first scrape. */
package dev.millrace.server.metrics;
