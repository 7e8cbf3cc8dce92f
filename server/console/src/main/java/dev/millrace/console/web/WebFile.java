package dev.millrace.console.web;

/**
 * A file of the page.
 *
 * @param checksum changes with the content
 * @param immutable whether its path will never have another content
 */
public record WebFile(String mediaType, byte[] content, String checksum, boolean immutable) {

    WebFile asImmutable() {
        return new WebFile(mediaType, content, checksum, true);
    }
}
