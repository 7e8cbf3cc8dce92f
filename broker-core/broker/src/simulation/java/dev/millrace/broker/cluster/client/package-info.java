/** Puts load on a simulated cluster, and checks the responses. */
package dev.millrace.broker.cluster.client;
