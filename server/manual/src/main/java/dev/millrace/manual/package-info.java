/** Makes a site of the manual's Markdown, and finds the section that explains an error. */
package dev.millrace.manual;
