/** The entry point of the process, and the errors that end it with a message instead of a stack trace. */
package dev.millrace.server;
