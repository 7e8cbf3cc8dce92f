/** The command line's client for the REST API of a Connect worker. */
package dev.millrace.cli.client;
