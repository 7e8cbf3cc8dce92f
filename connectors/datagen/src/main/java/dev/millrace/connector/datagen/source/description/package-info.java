/** Parses a description, and computes a record from the seed and its number. Without threads, clocks and files. */
package dev.millrace.connector.datagen.source.description;
