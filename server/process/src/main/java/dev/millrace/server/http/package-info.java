/** Serves HTTP with Undertow: the REST API through RESTEasy, and the schema registry. */
package dev.millrace.server.http;
