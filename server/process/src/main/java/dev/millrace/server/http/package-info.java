/** Serves HTTP with Undertow: the REST API through RESTEasy, the schema registry, and the console. */
package dev.millrace.server.http;
