/** Records the last hour of the main figures for the console, without loading its classes. */
package dev.millrace.server.history;
