/** The nodes of a cluster: their roles, their replicas and the quorum. */
package dev.millrace.operations.cluster.nodes;
