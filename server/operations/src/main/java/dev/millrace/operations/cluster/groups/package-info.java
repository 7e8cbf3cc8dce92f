/** Groups of all protocols: their members, offsets and lag, and the changes to them. */
package dev.millrace.operations.cluster.groups;
