/** Owns the protocol of the consumer group: the data of subscriptions and assignments, and the assignor of tasks. */
@IoShell
package dev.millrace.streams.runtime.group;

import dev.millrace.streams.purity.IoShell;
