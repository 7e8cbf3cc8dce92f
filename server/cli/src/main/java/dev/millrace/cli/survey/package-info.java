/** Topics and groups for the commands: their reading, their tables, and the live view of {@code millrace top}. */
package dev.millrace.cli.survey;
