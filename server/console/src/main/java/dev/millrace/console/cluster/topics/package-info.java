/** Topics: their partitions, sizes and rates, and the changes to them. */
package dev.millrace.console.cluster.topics;
