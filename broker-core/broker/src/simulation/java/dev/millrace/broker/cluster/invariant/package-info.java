/** Records the committed history of a simulated cluster, and checks replicas and clients against it. */
package dev.millrace.broker.cluster.invariant;
