/** Requests to a cluster through Kafka's Admin client, and the snapshots of their answers that pages share. */
package dev.millrace.operations.cluster;
