/** Declares the type {@code csv} to pipelines. */
package dev.millrace.connector.csv.end;
