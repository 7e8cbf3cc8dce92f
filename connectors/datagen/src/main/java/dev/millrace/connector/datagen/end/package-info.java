/** Declares the type {@code datagen} to pipelines. */
package dev.millrace.connector.datagen.end;
