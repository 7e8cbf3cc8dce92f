/** Declares the type {@code elasticsearch} to pipelines. */
package dev.millrace.connector.elasticsearch.end;
