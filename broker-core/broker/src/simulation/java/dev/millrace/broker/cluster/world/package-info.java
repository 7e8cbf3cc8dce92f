/** Simulates time, processes, machines and the network. */
package dev.millrace.broker.cluster.world;
