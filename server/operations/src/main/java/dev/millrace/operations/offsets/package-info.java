/** Plans and makes changes of a connector's offsets, for {@code millrace offsets} and the console. */
package dev.millrace.operations.offsets;
