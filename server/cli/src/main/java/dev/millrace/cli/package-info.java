/** The command line. */
package dev.millrace.cli;
