/** Answers the pages' searches for records, with the rights of their users. */
package dev.millrace.console.records;
