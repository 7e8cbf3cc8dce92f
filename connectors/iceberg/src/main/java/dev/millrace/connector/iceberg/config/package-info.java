/** The settings, and the keys of a pipeline file. This package loads no class of Iceberg. */
package dev.millrace.connector.iceberg.config;
