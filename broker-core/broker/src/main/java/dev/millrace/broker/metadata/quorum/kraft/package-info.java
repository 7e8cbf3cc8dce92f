/** Runs kafka-raft and Kafka's controller on our loops, disks and network. Only the controller has a thread of its own. */
@IoShell
package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.statemachine.IoShell;
