/** Converts records to documents: index, id, version and JSON. */
package dev.millrace.connector.elasticsearch.sink.document;
