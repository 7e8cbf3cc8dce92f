/** The address and the client settings with which commands reach a cluster, and the reasons why it refuses them. */
package dev.millrace.cli.access;
