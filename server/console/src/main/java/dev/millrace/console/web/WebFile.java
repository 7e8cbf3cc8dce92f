package dev.millrace.console.web;

/**
 * A file of the page.
 *
 * @param checksum changes with the content
 */
public record WebFile(String mediaType, byte[] content, String checksum) {}
