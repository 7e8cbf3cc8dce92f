/** Runs the real code of several nodes on virtual time, under faults that one seed chooses. */
package dev.millrace.broker.cluster;
