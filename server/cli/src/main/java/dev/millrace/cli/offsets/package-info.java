/** Reaches a connector's offsets through a worker's REST API, and prints them. */
package dev.millrace.cli.offsets;
