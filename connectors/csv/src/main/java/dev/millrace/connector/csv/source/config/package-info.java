/** The source's settings: their definitions, checks and typed values. */
package dev.millrace.connector.csv.source.config;
