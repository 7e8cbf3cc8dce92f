/** The nodes of a cluster: their roles, their replicas and the quorum. */
package dev.millrace.console.cluster.nodes;
