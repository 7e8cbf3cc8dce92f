/** Decides what to read next: shards, positions, searches and page sizes. Without threads, clocks and connections. */
package dev.millrace.connector.elasticsearch.source.reading;
