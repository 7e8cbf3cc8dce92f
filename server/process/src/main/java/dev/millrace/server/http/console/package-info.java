/** Serves the console: its routes, its page and help, and the refusal of other sites. */
package dev.millrace.server.http.console;
