/** The snapshots of a cluster that all pages of a console share. */
package dev.millrace.console.cluster.shared;
