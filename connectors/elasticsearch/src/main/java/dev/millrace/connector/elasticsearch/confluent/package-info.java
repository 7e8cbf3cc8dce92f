/** The sink with the settings and defaults of Confluent's Elasticsearch connector. */
package dev.millrace.connector.elasticsearch.confluent;
