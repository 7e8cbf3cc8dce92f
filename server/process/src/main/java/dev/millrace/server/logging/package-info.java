/** The destination and format of log lines. */
package dev.millrace.server.logging;
