/** Knows the mapping of an index, and decides the mappings of new fields. Without threads and connections. */
package dev.millrace.connector.elasticsearch.sink.mapping;
