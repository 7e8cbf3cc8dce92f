/** Owns the view of any schema registry: subjects, versions, their fields and their differences. */
package dev.millrace.operations.schemas;
