/** Reads and checks pipeline files and connector files. */
package dev.millrace.pipeline.declaration;
