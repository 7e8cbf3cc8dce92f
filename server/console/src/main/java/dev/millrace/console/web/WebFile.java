package dev.millrace.console.web;

import java.util.Map;
import java.util.zip.CRC32;

/**
 * A file of the page.
 *
 * @param checksum changes with the content
 * @param immutable whether its path will never have another content
 */
public record WebFile(String mediaType, byte[] content, String checksum, boolean immutable) {

    private static final Map<String, String> MEDIA_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");

    /** Returns a file whose name tells its type. */
    public static WebFile of(String name, byte[] content) {
        String type = MEDIA_TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain; charset=utf-8");
        return new WebFile(type, content, checksumOf(content), false);
    }

    static String checksumOf(byte[] content) {
        var crc = new CRC32();
        crc.update(content);
        return Long.toHexString(crc.getValue());
    }

    WebFile asImmutable() {
        return new WebFile(mediaType, content, checksum, true);
    }
}
