/** Owns {@code millrace cluster}: the processes of a cluster on this machine, and the status and rebalancing of any cluster. */
package dev.millrace.cli.cluster;
