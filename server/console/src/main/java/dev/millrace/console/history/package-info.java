/** The last hour of the main figures, which the process records, for the pages' charts. */
package dev.millrace.console.history;
