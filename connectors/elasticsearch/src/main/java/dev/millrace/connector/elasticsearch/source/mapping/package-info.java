/** Converts documents to Connect's values, with schemas made from an index's mapping. */
package dev.millrace.connector.elasticsearch.source.mapping;
