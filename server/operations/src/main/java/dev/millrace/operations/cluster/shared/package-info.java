/** The snapshots of a cluster that all pages of a console share. */
package dev.millrace.operations.cluster.shared;
