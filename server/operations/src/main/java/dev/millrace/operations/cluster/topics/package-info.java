/** Topics: their partitions, sizes and rates, and the changes to them. */
package dev.millrace.operations.cluster.topics;
