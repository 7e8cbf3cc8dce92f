/** The positions of a graph's nodes and edges. */
package dev.millrace.console.layout;
