/** Serves HTTP with Undertow: listeners and their limits, the REST API through RESTEasy, and the schema registry. */
package dev.millrace.server.http;
