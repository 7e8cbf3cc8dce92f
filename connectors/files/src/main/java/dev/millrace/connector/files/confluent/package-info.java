/** Runs configs of Confluent's S3 sink. */
package dev.millrace.connector.files.confluent;
