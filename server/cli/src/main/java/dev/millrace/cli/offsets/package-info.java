/** Shows, changes and restores the offsets of a connector over REST. */
package dev.millrace.cli.offsets;
