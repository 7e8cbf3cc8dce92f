/** Finds the files of the console's page in the jars. */
package dev.millrace.console.web;
