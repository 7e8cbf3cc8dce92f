/** The layout of the console's graphs. */
package dev.millrace.layout;
